<!--
  A replicated service with one promoted instance, whose preferred node follows tie_breaker (here: lowest).
  The promoted role has no stickiness of its own; the stickiness of its address keeps it in place.
  The agent's promotion scores take precedence: DRBD gives 10000 for good data. Tested with Stateful.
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
    <clone id="data-clone">
      <meta_attributes id="data-clone-meta_attributes">
        <nvpair name="promotable" value="true" id="data-clone-meta_attributes-promotable" />
        <nvpair name="promoted-max" value="1" id="data-clone-meta_attributes-promoted-max" />
        <nvpair name="clone-max" value="2" id="data-clone-meta_attributes-clone-max" />
        <nvpair name="notify" value="true" id="data-clone-meta_attributes-notify" />
      </meta_attributes>
      <primitive id="data" class="ocf" provider="pacemaker" type="Stateful">
        <operations>
          <op name="monitor" interval="10s" role="Promoted" id="data-monitor-10s" />
          <op name="monitor" interval="11s" role="Unpromoted" id="data-monitor-11s" />
        </operations>
      </primitive>
    </clone>
  </resources>
  <constraints>
    <rsc_location id="qarb-promoted-data-node1" rsc="data-clone" role="Promoted" score="4" node="node1" />
    <rsc_location id="qarb-promoted-data-node2" rsc="data-clone" role="Promoted" score="2" node="node2" />
    <rsc_colocation id="vip-with-data" score="INFINITY" rsc="vip" with-rsc="data-clone" with-rsc-role="Promoted" />
    <rsc_order id="data-then-vip" kind="Mandatory" first="data-clone" first-action="promote" then="vip" then-action="start" />
  </constraints>
</configuration>
