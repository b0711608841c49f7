<!--
  PostgreSQL with streaming replication under PAF, and an address on the primary. Nothing prefers a node.
  With `workload: auto` the primary wins a split. Operations outlast the 21 s of the profile fast-patient.
  Without the transition-delay, a failover often takes a second longer.
  A fenced node stays off, because a former primary that starts unprepared is fenced at each boot.
  Since Pacemaker 3.0.2, stonith-action is also called fencing-action.
  databases.md has the whole procedure.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair name="stonith-action" value="off" id="cib-bootstrap-options-stonith-action" />
      <nvpair name="transition-delay" value="250ms" id="cib-bootstrap-options-transition-delay" />
    </cluster_property_set>
  </crm_config>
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
        <nvpair name="resource-stickiness" value="10" id="vip-meta_attributes-resource-stickiness" />
      </meta_attributes>
    </primitive>
    <clone id="pg-clone">
      <meta_attributes id="pg-clone-meta_attributes">
        <nvpair name="promotable" value="true" id="pg-clone-meta_attributes-promotable" />
        <nvpair name="notify" value="true" id="pg-clone-meta_attributes-notify" />
        <nvpair name="resource-stickiness" value="10" id="pg-clone-meta_attributes-resource-stickiness" />
      </meta_attributes>
      <primitive id="pg" class="ocf" provider="heartbeat" type="pgsqlms">
        <instance_attributes id="pg-instance_attributes">
          <nvpair name="bindir" value="/usr/lib/postgresql/15/bin" id="pg-instance_attributes-bindir" />
          <nvpair name="pgdata" value="/var/lib/postgresql/data" id="pg-instance_attributes-pgdata" />
          <nvpair name="pghost" value="/run/postgresql" id="pg-instance_attributes-pghost" />
        </instance_attributes>
        <operations>
          <op name="monitor" interval="15s" timeout="30s" role="Promoted" id="pg-monitor-15s" />
          <op name="monitor" interval="16s" timeout="30s" role="Unpromoted" id="pg-monitor-16s" />
          <op name="start" timeout="60s" interval="0" id="pg-start-0" />
          <op name="stop" timeout="60s" interval="0" id="pg-stop-0" />
          <op name="promote" timeout="60s" interval="0" id="pg-promote-0" />
          <op name="demote" timeout="120s" interval="0" id="pg-demote-0" />
          <op name="notify" timeout="60s" interval="0" id="pg-notify-0" />
        </operations>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_colocation id="vip-with-pg" score="INFINITY" rsc="vip" with-rsc="pg-clone" with-rsc-role="Promoted" />
    <rsc_order id="promote-then-vip" kind="Mandatory" symmetrical="false" first="pg-clone" first-action="promote" then="vip" then-action="start" />
    <rsc_order id="demote-then-vip" kind="Optional" symmetrical="false" first="pg-clone" first-action="demote" then="vip" then-action="stop" />
  </constraints>
</configuration>
