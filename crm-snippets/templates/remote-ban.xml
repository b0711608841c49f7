<!--
  Remote nodes run neither corosync nor qarbd, so a workload agent cannot report a weight there.
  Each resource with a workload agent, and the agent itself, is restricted to nodes with #kind eq cluster.
  Other resources may still run on the remote node.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <resources>
    <primitive id="far" class="ocf" provider="pacemaker" type="remote">
      <instance_attributes id="far-instance_attributes">
        <nvpair name="server" value="192.0.2.50" id="far-instance_attributes-server" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="30s" id="far-monitor-30s" />
      </operations>
    </primitive>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip-instance_attributes">
        <nvpair name="ip" value="192.0.2.100" id="vip-instance_attributes-ip" />
        <nvpair name="cidr_netmask" value="24" id="vip-instance_attributes-cidr_netmask" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="10s" id="vip-monitor-10s" />
      </operations>
      <meta_attributes id="vip-meta_attributes">
        <nvpair name="resource-stickiness" value="2000" id="vip-meta_attributes-resource-stickiness" />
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
    <rsc_location id="qarb-cluster-only-vip" rsc="vip">
      <rule score="-INFINITY" id="qarb-cluster-only-vip-rule">
        <expression operation="ne" attribute="#kind" value="cluster" id="qarb-cluster-only-vip-rule-expression" />
      </rule>
    </rsc_location>
    <rsc_location id="qarb-cluster-only-vip-weight" rsc="vip-weight">
      <rule score="-INFINITY" id="qarb-cluster-only-vip-weight-rule">
        <expression operation="ne" attribute="#kind" value="cluster" id="qarb-cluster-only-vip-weight-rule-expression" />
      </rule>
    </rsc_location>
  </constraints>
</configuration>
