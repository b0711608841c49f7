<cib validate-with="pacemaker-3.7" crm_feature_set="3.16.1" epoch="4" num_updates="8" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2">
        <instance_attributes id="node2-a">
          <nvpair id="node2-db" name="master-db" value="10"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
        <meta_attributes id="vm-meta">
          <nvpair id="vm-guest" name="remote-node" value="guest"/>
        </meta_attributes>
      </primitive>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy"/>
      <bundle id="db-bundle">
        <meta_attributes id="db-bundle-meta">
          <nvpair id="db-bundle-target" name="container-attribute-target" value="host"/>
        </meta_attributes>
        <podman image="db" replicas="2" promoted-max="1"/>
        <network control-port="3123"/>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </bundle>
      <bundle id="single-box">
        <docker image="box"/>
      </bundle>
      <bundle id="proxy">
        <podman image="proxy" replicas="2"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="vm" node="node1" score="INFINITY"/>
      <rsc_location id="l2" rsc="app" node="guest" score="INFINITY"/>
      <rsc_location id="l3" rsc="single-box" node="node1" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="db-bundle-podman-0_last_0" operation_key="db-bundle-podman-0_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="49a7b8be62277fe81d2f2e16f1877338"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="db-bundle-podman-1_last_0" operation_key="db-bundle-podman-1_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="9409d934784575710dbedbc22250adb7"/>
            <lrm_rsc_op id="db-bundle-podman-1_monitor_60000" operation_key="db-bundle-podman-1_monitor_60000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="9fcb0f57e14af0b3f982d449e7bcac84"/>
          </lrm_resource>
          <lrm_resource id="single-box-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="single-box-docker-0_last_0" operation_key="single-box-docker-0_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="714f08ba73387e264e4efbbdf90ab553"/>
            <lrm_rsc_op id="single-box-docker-0_monitor_60000" operation_key="single-box-docker-0_monitor_60000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="e6b7ab60ddafbb67ab294920835680c3"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-0_last_0" operation_key="proxy-podman-0_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="2c4625743a73f38f0f4d2cafca14dd60"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-1_last_0" operation_key="proxy-podman-1_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="2c4625743a73f38f0f4d2cafca14dd60"/>
          </lrm_resource>
          <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="guest_last_0" operation_key="guest_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="guest_monitor_30000" operation_key="guest_monitor_30000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="02a5bcf940fc8d3239701acb11438d6a"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="db-bundle-0_last_0" operation_key="db-bundle-0_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="23763bad224217a2200ffdebaa2b7d78"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="db-bundle-1_last_0" operation_key="db-bundle-1_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="5f64ce246dff013228b3d2cbaa37dd16"/>
            <lrm_rsc_op id="db-bundle-1_monitor_30000" operation_key="db-bundle-1_monitor_30000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="c2a6448073d57c9b6045ac48fbd5d734"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member" crm-debug-origin="crm_simulate">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
            <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="db-bundle-podman-0_last_0" operation_key="db-bundle-podman-0_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="49a7b8be62277fe81d2f2e16f1877338"/>
            <lrm_rsc_op id="db-bundle-podman-0_monitor_60000" operation_key="db-bundle-podman-0_monitor_60000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="d5d6b42f24e440f4917bf28ef77bf7de"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="db-bundle-podman-1_last_0" operation_key="db-bundle-podman-1_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="9409d934784575710dbedbc22250adb7"/>
          </lrm_resource>
          <lrm_resource id="single-box-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="single-box-docker-0_last_0" operation_key="single-box-docker-0_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="714f08ba73387e264e4efbbdf90ab553"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-0_last_0" operation_key="proxy-podman-0_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="2c4625743a73f38f0f4d2cafca14dd60"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-1_last_0" operation_key="proxy-podman-1_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="2c4625743a73f38f0f4d2cafca14dd60"/>
            <lrm_rsc_op id="proxy-podman-1_monitor_60000" operation_key="proxy-podman-1_monitor_60000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="60000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="94afa89b8ac982bf9567e76b3a5d3f61"/>
          </lrm_resource>
          <lrm_resource id="guest" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="guest_last_0" operation_key="guest_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-0" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="db-bundle-0_last_0" operation_key="db-bundle-0_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="23763bad224217a2200ffdebaa2b7d78"/>
            <lrm_rsc_op id="db-bundle-0_monitor_30000" operation_key="db-bundle-0_monitor_30000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="3" rc-code="0" op-status="0" interval="30000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="4fc7f009e5753fabf71ad2bdad92b1ea"/>
          </lrm_resource>
          <lrm_resource id="db-bundle-1" class="ocf" provider="pacemaker" type="remote">
            <lrm_rsc_op id="db-bundle-1_last_0" operation_key="db-bundle-1_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="5f64ce246dff013228b3d2cbaa37dd16"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="guest" uname="guest" remote_node="true" in_ccm="true">
      <lrm id="guest">
        <lrm_resources>
          <lrm_resource id="app" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="app_last_0" operation_key="app_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-0_last_0" operation_key="proxy-podman-0_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="2c4625743a73f38f0f4d2cafca14dd60"/>
            <lrm_rsc_op id="proxy-podman-0_monitor_60000" operation_key="proxy-podman-0_monitor_60000" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="60000" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="94afa89b8ac982bf9567e76b3a5d3f61"/>
          </lrm_resource>
          <lrm_resource id="single-box-docker-0" class="ocf" provider="heartbeat" type="docker">
            <lrm_rsc_op id="single-box-docker-0_last_0" operation_key="single-box-docker-0_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="714f08ba73387e264e4efbbdf90ab553"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-1" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-1_last_0" operation_key="proxy-podman-1_monitor_0" operation="monitor" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:7;1:-1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="2c4625743a73f38f0f4d2cafca14dd60"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="db-bundle-0" uname="db-bundle-0" remote_node="true" in_ccm="true">
      <lrm id="db-bundle-0">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="db-bundle-1" uname="db-bundle-1" remote_node="true" in_ccm="true">
      <lrm id="db-bundle-1">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="crm_simulate" crm_feature_set="3.16.1" transition-key="1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" transition-magic="0:0;1:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" exit-reason="" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1798293005" exec-time="0" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
