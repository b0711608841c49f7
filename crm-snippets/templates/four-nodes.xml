<!--
  Four nodes, with `tie_breaker: lowest` in corosync.conf: of two equal halves, that with node1 wins.
  The scores have the same order, so the service runs in that half, unless it has failed over before.
  The stickiness exceeds the scores, so it moves back only by qarb-crm failback or another move.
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
        <nvpair name="resource-stickiness" value="2000" id="vip-meta_attributes-resource-stickiness" />
      </meta_attributes>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="qarb-location-vip-node1" rsc="vip" score="1000" node="node1" />
    <rsc_location id="qarb-location-vip-node2" rsc="vip" score="500" node="node2" />
    <rsc_location id="qarb-location-vip-node3" rsc="vip" score="400" node="node3" />
    <rsc_location id="qarb-location-vip-node4" rsc="vip" score="300" node="node4" />
  </constraints>
</configuration>
