<!--
  A service that prefers the nodes in tie_breaker's order (here: lowest) and stays where it runs.
  In a split into equal halves it already runs on the winning side, unless it has failed over before.
  The stickiness exceeds the largest difference between the scores, so the service does not move back.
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
  </constraints>
</configuration>
