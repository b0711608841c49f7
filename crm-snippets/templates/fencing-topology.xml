<!--
  Fence with an external device (IPMI) first, and with fence_qarb only if that fails.
  The workload agent gives the node with the service its weight, so that node wins a split.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <resources>
    <primitive id="ipmi1" class="stonith" type="fence_ipmilan">
      <instance_attributes id="ipmi1-instance_attributes">
        <nvpair name="ip" value="192.0.2.11" id="ipmi1-instance_attributes-ip" />
        <nvpair name="username" value="qarb" id="ipmi1-instance_attributes-username" />
        <nvpair name="password" value="secret" id="ipmi1-instance_attributes-password" />
        <nvpair name="lanplus" value="1" id="ipmi1-instance_attributes-lanplus" />
        <nvpair name="pcmk_host_list" value="node1" id="ipmi1-instance_attributes-pcmk_host_list" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="60s" id="ipmi1-monitor-60s" />
      </operations>
    </primitive>
    <primitive id="ipmi2" class="stonith" type="fence_ipmilan">
      <instance_attributes id="ipmi2-instance_attributes">
        <nvpair name="ip" value="192.0.2.12" id="ipmi2-instance_attributes-ip" />
        <nvpair name="username" value="qarb" id="ipmi2-instance_attributes-username" />
        <nvpair name="password" value="secret" id="ipmi2-instance_attributes-password" />
        <nvpair name="lanplus" value="1" id="ipmi2-instance_attributes-lanplus" />
        <nvpair name="pcmk_host_list" value="node2" id="ipmi2-instance_attributes-pcmk_host_list" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="60s" id="ipmi2-monitor-60s" />
      </operations>
    </primitive>
    <primitive id="poison" class="stonith" type="fence_qarb">
      <instance_attributes id="poison-instance_attributes">
        <nvpair name="pcmk_host_list" value="node1 node2" id="poison-instance_attributes-pcmk_host_list" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="60s" id="poison-monitor-60s" />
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
        <nvpair name="priority" value="10" id="vip-meta_attributes-priority" />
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
  <fencing-topology>
    <fencing-level target="node1" index="1" devices="ipmi1" id="fencing" />
    <fencing-level target="node1" index="2" devices="poison" id="fencing-0" />
    <fencing-level target="node2" index="1" devices="ipmi2" id="fencing-1" />
    <fencing-level target="node2" index="2" devices="poison" id="fencing-2" />
  </fencing-topology>
</configuration>
