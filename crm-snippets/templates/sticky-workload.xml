<!--
  A service whose side wins every tie, because the workload agent reports a weight on its node.
  The agent is bound to the service and starts after it. There are no scores that could contradict tie_breaker.
  critical=false: a failure of the agent does not move the service.
  Several services may have their own agents: the weights add up on each side.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <resources>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip-instance_attributes">
        <nvpair name="ip" value="192.0.2.100" id="vip-instance_attributes-ip" />
        <nvpair name="cidr_netmask" value="24" id="vip-instance_attributes-cidr_netmask" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="10s" id="vip-monitor-10s" />
      </operations>
      <meta_attributes id="vip-meta_attributes">
        <nvpair name="resource-stickiness" value="20000" id="vip-meta_attributes-resource-stickiness" />
      </meta_attributes>
    </primitive>
    <primitive id="vip-weight" class="ocf" provider="qarb" type="workload">
      <instance_attributes id="vip-weight-instance_attributes">
        <nvpair name="weight" value="10" id="vip-weight-instance_attributes-weight" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="10s" id="vip-weight-monitor-10s" />
      </operations>
      <meta_attributes id="vip-weight-meta_attributes">
        <nvpair name="critical" value="false" id="vip-weight-meta_attributes-critical" />
      </meta_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="vip-weight-with-vip" score="INFINITY" rsc="vip-weight" with-rsc="vip" />
    <rsc_order id="vip-then-weight" kind="Mandatory" first="vip" then="vip-weight" />
  </constraints>
</configuration>
