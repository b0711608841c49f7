<!--
  No service ever moves back automatically: the default stickiness is far above the usual scores.
  The scores decide only where a service starts first, and where it goes when its node fails.
  To fail back, use qarb-crm failback, or run crm resource move and then crm resource clear.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <rsc_defaults>
    <meta_attributes id="rsc-options">
      <nvpair name="resource-stickiness" value="20000" id="rsc-options-resource-stickiness" />
    </meta_attributes>
  </rsc_defaults>
  <resources>
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vip-instance_attributes">
        <nvpair name="ip" value="192.0.2.100" id="vip-instance_attributes-ip" />
        <nvpair name="cidr_netmask" value="24" id="vip-instance_attributes-cidr_netmask" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="10s" id="vip-monitor-10s" />
      </operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id="qarb-location-vip-node1" rsc="vip" score="1000" node="node1" />
    <rsc_location id="qarb-location-vip-node2" rsc="vip" score="500" node="node2" />
  </constraints>
</configuration>
