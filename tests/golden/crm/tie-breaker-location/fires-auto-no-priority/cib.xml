<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.8" epoch="10" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-cluster-name" name="cluster-name" value="demo"/>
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
        </meta_attributes>
        <operations>
          <op id="app-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <clone id="data-clone">
        <meta_attributes id="data-clone-meta">
          <nvpair id="data-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="data" class="ocf" provider="pacemaker" type="Stateful">
          <meta_attributes id="data-meta">
            <nvpair id="data-priority" name="priority" value="10"/>
          </meta_attributes>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="app-on-node1" rsc="app" node="node1" score="500"/>
      <rsc_location id="app-on-node2" rsc="app" node="node2" score="1000"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
