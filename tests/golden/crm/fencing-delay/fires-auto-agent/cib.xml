<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.8" epoch="10" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-cluster-name" name="cluster-name" value="demo"/>
        <nvpair id="opt-priority-fencing-delay" name="priority-fencing-delay" value="15s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="bmc1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="bmc1-params">
          <nvpair id="bmc1-hosts" name="pcmk_host_list" value="node1"/>
          <nvpair id="bmc1-ip" name="ip" value="192.0.2.11"/>
        </instance_attributes>
      </primitive>
      <primitive id="bmc2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="bmc2-params">
          <nvpair id="bmc2-hosts" name="pcmk_host_list" value="node2"/>
          <nvpair id="bmc2-ip" name="ip" value="192.0.2.12"/>
        </instance_attributes>
      </primitive>
      <primitive id="app" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="app-meta">
          <nvpair id="app-stickiness" name="resource-stickiness" value="2000"/>
          <nvpair id="app-priority" name="priority" value="10"/>
        </meta_attributes>
        <operations>
          <op id="app-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="other" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="other-meta">
          <nvpair id="other-stickiness" name="resource-stickiness" value="2000"/>
        </meta_attributes>
      </primitive>
      <primitive id="app-weight" class="ocf" provider="qarb" type="workload">
        <instance_attributes id="app-weight-params">
          <nvpair id="app-weight-weight" name="weight" value="20"/>
        </instance_attributes>
        <meta_attributes id="app-weight-meta">
          <nvpair id="app-weight-critical" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="app-weight-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="app-on-node1" rsc="app" node="node1" score="1000"/>
      <rsc_location id="app-on-node2" rsc="app" node="node2" score="500"/>
      <rsc_colocation id="weight-with-app" rsc="app-weight" with-rsc="other" score="INFINITY"/>
      <rsc_location id="other-on-node2" rsc="other" node="node2" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
