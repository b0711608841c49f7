<!--
  An address, a filesystem and an application as one group, started in this order and stopped in reverse.
  The workload agent is the last member, so it reports its weight only when everything runs.
  The stickiness of a group is the sum over its members: 4 x 500 = 2000.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <resources>
    <group id="web">
      <meta_attributes id="web-meta_attributes">
        <nvpair name="resource-stickiness" value="500" id="web-meta_attributes-resource-stickiness" />
      </meta_attributes>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-instance_attributes">
          <nvpair name="ip" value="192.0.2.100" id="vip-instance_attributes-ip" />
          <nvpair name="cidr_netmask" value="24" id="vip-instance_attributes-cidr_netmask" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" id="vip-monitor-10s" />
        </operations>
      </primitive>
      <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="fs-instance_attributes">
          <nvpair name="device" value="/dev/disk/by-label/app" id="fs-instance_attributes-device" />
          <nvpair name="directory" value="/srv/app" id="fs-instance_attributes-directory" />
          <nvpair name="fstype" value="ext4" id="fs-instance_attributes-fstype" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="20s" id="fs-monitor-20s" />
        </operations>
      </primitive>
      <primitive id="app" class="systemd" type="cron">
        <operations>
          <op name="monitor" interval="10s" id="app-monitor-10s" />
        </operations>
      </primitive>
      <primitive id="app-weight" class="ocf" provider="qarb" type="workload">
        <instance_attributes id="app-weight-instance_attributes">
          <nvpair name="weight" value="10" id="app-weight-instance_attributes-weight" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" id="app-weight-monitor-10s" />
        </operations>
        <meta_attributes id="app-weight-meta_attributes">
          <nvpair name="critical" value="false" id="app-weight-meta_attributes-critical" />
        </meta_attributes>
      </primitive>
    </group>
  </resources>
  <constraints>
    <rsc_location id="qarb-location-web-node1" rsc="web" score="1000" node="node1" />
    <rsc_location id="qarb-location-web-node2" rsc="web" score="500" node="node2" />
  </constraints>
</configuration>
