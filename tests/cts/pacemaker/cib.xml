<!--
  What the test clusters run. CTS's own sample ignores quorum if there are two nodes. Its tests expect the name Fencing.
  SPDX-License-Identifier: GPL-2.0-or-later
-->
<configuration>
  <crm_config>
    <cluster_property_set id="cib-bootstrap-options">
      <nvpair id="dc-deadtime" name="dc-deadtime" value="5s"/>
      <!-- Each node sees the load of all machines, and would throttle its actions. -->
      <nvpair id="load-threshold" name="load-threshold" value="1000%"/>
    </cluster_property_set>
  </crm_config>
  <resources>
    <primitive id="Fencing" class="stonith" type="fence_lab">
      <instance_attributes id="Fencing-options">
        <nvpair id="Fencing-hosts" name="pcmk_host_list" value="@nodes@"/>
      </instance_attributes>
    </primitive>
    <clone id="data-clone">
      <meta_attributes id="data-meta">
        <nvpair id="data-promotable" name="promotable" value="true"/>
      </meta_attributes>
      <primitive id="data" class="ocf" provider="pacemaker" type="Stateful">
        <operations>
          <op id="data-monitor" name="monitor" interval="30s"/>
          <op id="data-monitor-promoted" name="monitor" interval="31s" role="Promoted"/>
        </operations>
      </primitive>
    </clone>
    <primitive id="app" class="ocf" provider="lab" type="app">
      <operations>
        <op id="app-monitor" name="monitor" interval="30s"/>
      </operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_colocation id="app-with-data" rsc="app" with-rsc="data-clone" with-rsc-role="Promoted" score="INFINITY"/>
    <rsc_order id="data-then-app" first="data-clone" first-action="promote" then="app" then-action="start"/>
  </constraints>
</configuration>
