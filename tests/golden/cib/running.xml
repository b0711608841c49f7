<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.8" admin_epoch="0" epoch="15" num_updates="8" cib-last-written="Sat Dec 26 13:46:46 2026" update-origin="node1" update-client="crm_resource" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="lab">
        <nvpair id="lab-stonith" name="stonith-enabled" value="true"/>
        <nvpair id="lab-action" name="stonith-action" value="reboot"/>
        <nvpair id="lab-startup" name="startup-fencing" value="true"/>
        <nvpair id="lab-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="lab-watchdog" name="have-watchdog" value="false"/>
      </cluster_property_set>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="lab"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node1-p">
          <nvpair id="fence-node1-ip" name="ip" value="10.78.0.101"/>
          <nvpair id="fence-node1-user" name="username" value="lab"/>
          <nvpair id="fence-node1-pass" name="password" value="lab"/>
          <nvpair id="fence-node1-plus" name="lanplus" value="1"/>
          <nvpair id="fence-node1-cipher" name="cipher" value="3"/>
          <nvpair id="fence-node1-wait" name="power_wait" value="0"/>
          <nvpair id="fence-node1-hosts" name="pcmk_host_list" value="node1"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-node2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-node2-p">
          <nvpair id="fence-node2-ip" name="ip" value="10.78.0.102"/>
          <nvpair id="fence-node2-user" name="username" value="lab"/>
          <nvpair id="fence-node2-pass" name="password" value="lab"/>
          <nvpair id="fence-node2-plus" name="lanplus" value="1"/>
          <nvpair id="fence-node2-cipher" name="cipher" value="3"/>
          <nvpair id="fence-node2-wait" name="power_wait" value="0"/>
          <nvpair id="fence-node2-hosts" name="pcmk_host_list" value="node2"/>
        </instance_attributes>
      </primitive>
      <primitive id="service" class="ocf" provider="qarbtest" type="stamp">
        <meta_attributes id="service-m">
          <nvpair id="service-role" name="target-role" value="Started"/>
          <nvpair id="service-stick" name="resource-stickiness" value="1000"/>
        </meta_attributes>
        <operations>
          <op id="service-monitor" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <group id="web">
        <primitive id="address" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="address-monitor" name="monitor" interval="1s"/>
          </operations>
        </primitive>
        <primitive id="server" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="server-monitor" name="monitor" interval="1s" on-fail="standby"/>
          </operations>
        </primitive>
      </group>
      <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="vm-meta">
          <nvpair id="vm-allow-migrate" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="vm-monitor" name="monitor" interval="1s"/>
        </operations>
      </primitive>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="ping-monitor" name="monitor" interval="1s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta">
          <nvpair id="db-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-m1" name="monitor" interval="2s" role="Promoted"/>
            <op id="db-m2" name="monitor" interval="3s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="broken" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="broken-i">
          <nvpair id="broken-f" name="fail_start_on" value="node2"/>
        </instance_attributes>
        <operations>
          <op id="broken-start" name="start" interval="0" on-fail="block"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="service-at" rsc="service" node="node1" score="50"/>
      <rsc_location id="fence-not-1" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="fence-not-2" rsc="fence-node2" node="node2" score="-INFINITY"/>
      <rsc_location id="web-prefers" rsc="web" node="node2" score="100"/>
      <rsc_location id="vm-prefers" rsc="vm" node="node1" score="100"/>
      <rsc_location id="broken-prefers" rsc="broken" node="node2" score="100"/>
      <rsc_location id="db-prefers" rsc="db-clone" role="Promoted" node="node1" score="100"/>
      <rsc_location id="cli-prefer-vm" rsc="vm" role="Started" node="node2" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-master-db" name="master-db" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-node1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node1_last_0" operation_key="fence-node1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="1:0:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;1:0:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798292799" exec-time="10" queue-time="0" op-digest="81551c5e65017b49d1aad79d884db2a4" op-secure-params="  password passwd  " op-secure-digest="34b4c11f59e08409e4cf9f33a353f15a"/>
          </lrm_resource>
          <lrm_resource id="service" type="stamp" class="ocf" provider="qarbtest">
            <lrm_rsc_op id="service_last_0" operation_key="service_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;9:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1798292800" exec-time="20" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="service_monitor_10000" operation_key="service_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;10:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="10000" last-rc-change="1798292800" exec-time="9" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="fence-node2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node2_last_0" operation_key="fence-node2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;8:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1798292800" exec-time="399" queue-time="0" op-digest="9e3d4df039216cc7d672944cdf0b1cf8" op-secure-params="  password passwd  " op-secure-digest="2a8a4d138b99f69adc8fdc04e7724fb5"/>
          </lrm_resource>
          <lrm_resource id="address" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="address_last_0" operation_key="address_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;2:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1798292801" exec-time="53" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="server" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="server_last_0" operation_key="server_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;3:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1798292801" exec-time="37" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="vm" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="23:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;23:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="52" rc-code="0" op-status="0" interval="0" last-rc-change="1798292806" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm_monitor_1000" operation_key="vm_monitor_1000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="29:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;29:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="44" rc-code="0" op-status="0" interval="1000" last-rc-change="1798292801" exec-time="44" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="vm_migrate_to_0" operation_key="vm_migrate_to_0" operation="migrate_to" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="26:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;26:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="51" rc-code="0" op-status="0" interval="0" last-rc-change="1798292806" exec-time="20" queue-time="0" migrate_source="node1" migrate_target="node2" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="30:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;30:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="45" rc-code="0" op-status="0" interval="0" last-rc-change="1798292801" exec-time="66" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_1000" operation_key="ping_monitor_1000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="31:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;31:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="46" rc-code="0" op-status="0" interval="1000" last-rc-change="1798292801" exec-time="40" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="broken" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="broken_last_0" operation_key="broken_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;7:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="41" rc-code="7" op-status="0" interval="0" last-rc-change="1798292801" exec-time="54" queue-time="0" op-digest="e8453504b14afac39e84577b0c270bdf" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="e8453504b14afac39e84577b0c270bdf"/>
          </lrm_resource>
          <lrm_resource id="db" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="33:2:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;33:2:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="48" rc-code="0" op-status="0" interval="0" last-rc-change="1798292802" exec-time="59" queue-time="1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="db_monitor_2000" operation_key="db_monitor_2000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="36:3:8:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:8;36:3:8:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node1" call-id="49" rc-code="8" op-status="0" interval="2000" last-rc-change="1798292802" exec-time="15" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-node2" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node2_last_0" operation_key="fence-node2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:0:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;5:0:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798292799" exec-time="10" queue-time="0" op-digest="9e3d4df039216cc7d672944cdf0b1cf8" op-secure-params="  password passwd  " op-secure-digest="2a8a4d138b99f69adc8fdc04e7724fb5"/>
          </lrm_resource>
          <lrm_resource id="fence-node1" type="fence_ipmilan" class="stonith">
            <lrm_rsc_op id="fence-node1_last_0" operation_key="fence-node1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;7:0:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1798292800" exec-time="362" queue-time="0" op-digest="81551c5e65017b49d1aad79d884db2a4" op-secure-params="  password passwd  " op-secure-digest="34b4c11f59e08409e4cf9f33a353f15a"/>
          </lrm_resource>
          <lrm_resource id="service" type="stamp" class="ocf" provider="qarbtest">
            <lrm_rsc_op id="service_last_0" operation_key="service_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:0:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;6:0:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1798292800" exec-time="13" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="address" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="address_last_0" operation_key="address_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="20:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;20:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1798292801" exec-time="53" queue-time="1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="address_monitor_1000" operation_key="address_monitor_1000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="21:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;21:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="33" rc-code="0" op-status="0" interval="1000" last-rc-change="1798292801" exec-time="77" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="server" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="server_last_0" operation_key="server_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="22:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;22:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="34" rc-code="0" op-status="0" interval="0" last-rc-change="1798292801" exec-time="55" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="server_monitor_1000" operation_key="server_monitor_1000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="23:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;23:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="36" rc-code="0" op-status="0" interval="1000" last-rc-change="1798292801" exec-time="48" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="vm" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:7;10:1:7:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="26" rc-code="7" op-status="0" interval="0" last-rc-change="1798292801" exec-time="40" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm_migrate_from_0" operation_key="vm_migrate_from_0" operation="migrate_from" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="27:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;27:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="50" rc-code="0" op-status="0" interval="0" last-rc-change="1798292806" exec-time="18" queue-time="0" migrate_source="node1" migrate_target="node2" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="vm_monitor_1000" operation_key="vm_monitor_1000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="25:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;25:4:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="51" rc-code="0" op-status="0" interval="1000" last-rc-change="1798292806" exec-time="13" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="32:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;32:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1798292801" exec-time="70" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_1000" operation_key="ping_monitor_1000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="33:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;33:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="37" rc-code="0" op-status="0" interval="1000" last-rc-change="1798292801" exec-time="30" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="broken" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="broken_last_0" operation_key="broken_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="51:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:1;51:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="47" rc-code="1" op-status="0" interval="0" last-rc-change="1798292801" exec-time="45" queue-time="0" op-digest="e8453504b14afac39e84577b0c270bdf" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="e8453504b14afac39e84577b0c270bdf"/>
            <lrm_rsc_op id="broken_last_failure_0" operation_key="broken_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="51:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:1;51:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="47" rc-code="1" op-status="0" interval="0" last-rc-change="1798292801" exec-time="45" queue-time="0" op-digest="e8453504b14afac39e84577b0c270bdf"/>
          </lrm_resource>
          <lrm_resource id="db" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="41:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;41:1:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="48" rc-code="0" op-status="0" interval="0" last-rc-change="1798292801" exec-time="114" queue-time="2" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="db_monitor_3000" operation_key="db_monitor_3000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="37:2:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" transition-magic="0:0;37:2:0:9c1d997b-74ab-4f6e-bf8d-a7b982b13e35" exit-reason="" on_node="node2" call-id="49" rc-code="0" op-status="0" interval="3000" last-rc-change="1798292801" exec-time="36" queue-time="5" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-last-failure-broken.start_0" name="last-failure-broken#start_0" value="1798292801"/>
          <nvpair id="status-2-fail-count-broken.start_0" name="fail-count-broken#start_0" value="INFINITY"/>
          <nvpair id="status-2-master-db" name="master-db" value="5"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
