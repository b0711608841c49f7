<!--
  A filesystem on DRBD, an application and its address. They stay where they run until you move them.
  With `workload: auto`, which `qarbctl setup` writes, the vote follows them. drbd.md has the whole procedure.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <resources>
    <group id="shop">
      <meta_attributes id="shop-meta_attributes">
        <nvpair name="resource-stickiness" value="5000" id="shop-meta_attributes-resource-stickiness" />
      </meta_attributes>
      <primitive id="fs" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="fs-instance_attributes">
          <nvpair name="device" value="/dev/drbd0" id="fs-instance_attributes-device" />
          <nvpair name="directory" value="/srv/app" id="fs-instance_attributes-directory" />
          <nvpair name="fstype" value="ext4" id="fs-instance_attributes-fstype" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="20s" timeout="40s" id="fs-monitor-20s" />
          <op name="start" timeout="60s" interval="0" id="fs-start-0" />
          <op name="stop" timeout="60s" interval="0" id="fs-stop-0" />
        </operations>
      </primitive>
      <primitive id="server" class="systemd" type="app">
        <operations>
          <op name="monitor" interval="10s" timeout="100s" id="server-monitor-10s" />
          <op name="start" timeout="100s" interval="0" id="server-start-0" />
          <op name="stop" timeout="100s" interval="0" id="server-stop-0" />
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
      </primitive>
    </group>
    <clone id="data-clone">
      <meta_attributes id="data-clone-meta_attributes">
        <nvpair name="promotable" value="true" id="data-clone-meta_attributes-promotable" />
        <nvpair name="promoted-max" value="1" id="data-clone-meta_attributes-promoted-max" />
        <nvpair name="clone-max" value="2" id="data-clone-meta_attributes-clone-max" />
        <nvpair name="notify" value="true" id="data-clone-meta_attributes-notify" />
      </meta_attributes>
      <primitive id="data" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="data-instance_attributes">
          <nvpair name="drbd_resource" value="r0" id="data-instance_attributes-drbd_resource" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="29s" timeout="30s" role="Promoted" id="data-monitor-29s" />
          <op name="monitor" interval="31s" timeout="30s" role="Unpromoted" id="data-monitor-31s" />
          <op name="start" timeout="240s" interval="0" id="data-start-0" />
          <op name="stop" timeout="100s" interval="0" id="data-stop-0" />
          <op name="promote" timeout="90s" interval="0" id="data-promote-0" />
          <op name="demote" timeout="90s" interval="0" id="data-demote-0" />
          <op name="notify" timeout="90s" interval="0" id="data-notify-0" />
        </operations>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_colocation id="shop-with-data" score="INFINITY" rsc="shop" with-rsc="data-clone" with-rsc-role="Promoted" />
    <rsc_order id="data-then-shop" kind="Mandatory" first="data-clone" first-action="promote" then="shop" then-action="start" />
  </constraints>
</configuration>
