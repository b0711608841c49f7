<!--
  With sbd: its poison device is level 2. Its watchdog timeout must be longer than sync_timeout,
  or sbd resets nodes that are still waiting for the vote. With a disk, the timeout is in the disk's header
  (sbd -d DISK -1 S -4 M create; dump shows it). stonith-timeout must be longer than msgwait, M.
  Without a disk, stonith-watchdog-timeout must be twice the watchdog timeout, and at least 15 s.
  With a qnetd, that property or msgwait must also be 35 s longer than the watchdog timeout.
  Pacemaker 3.0.2 and later call these properties fencing-timeout and fencing-watchdog-timeout.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair name="stonith-timeout" value="60s" id="cib-bootstrap-options-stonith-timeout" />
    </cluster_property_set>
  </crm_config>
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
    <primitive id="sbd" class="stonith" type="fence_sbd">
      <instance_attributes id="sbd-instance_attributes">
        <nvpair name="devices" value="/dev/disk/by-id/sbd" id="sbd-instance_attributes-devices" />
        <nvpair name="pcmk_host_list" value="node1 node2" id="sbd-instance_attributes-pcmk_host_list" />
      </instance_attributes>
      <operations>
        <op name="monitor" interval="60s" id="sbd-monitor-60s" />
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
  </resources>
  <constraints>
    <rsc_location id="qarb-location-vip-node1" rsc="vip" score="1000" node="node1" />
    <rsc_location id="qarb-location-vip-node2" rsc="vip" score="500" node="node2" />
  </constraints>
  <fencing-topology>
    <fencing-level target="node1" index="1" devices="ipmi1" id="fencing" />
    <fencing-level target="node1" index="2" devices="sbd" id="fencing-0" />
    <fencing-level target="node2" index="1" devices="ipmi2" id="fencing-1" />
    <fencing-level target="node2" index="2" devices="sbd" id="fencing-2" />
  </fencing-topology>
</configuration>
