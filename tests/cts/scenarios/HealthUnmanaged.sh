# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is in maintenance, then its service is unmanaged, and then banned from the other node: qarbctl health, status and the metrics all say that it would not fail over"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

status_has() { [[ $(lab_in node2 "$LAB_QARBCTL" status --output-as="$1") == *"$2"* ]]; }

scenario()
{
	scene_bridges
	scene_both_vote
	lab_expect steady node1 node2
	scene_health ': HEALTHY' node2
	lab_in node1 crm_attribute --node node1 --name maintenance --update true
	scene_health 'UNPROTECTED.* problem: node1 is in maintenance.*not survive: the loss of node1 or node2' node1 node2
	lab_in node2 crm_attribute --node node1 --name maintenance --delete >/dev/null
	scene_health ': HEALTHY' node2
	lab_in node1 crm_resource --resource service --meta --set-parameter is-managed --parameter-value false >/dev/null
	scene_health 'UNPROTECTED.* problem: service on node1 is not managed.*not survive: the loss of node1 ' node2
	lab_demand 15 reported "status has the same verdict" status_has text 'health: UNPROTECTED, service on node1'
	lab_demand 15 reported "the metrics have the same verdict" status_has prometheus 'qarb_health 2'
	lab_in node1 crm_resource --resource service --meta --delete-parameter is-managed >/dev/null
	scene_health ': HEALTHY' node1 node2
	lab_configure_live node1 '<resources><primitive id="job" class="ocf" provider="pacemaker" type="Dummy">
		<meta_attributes id="job-meta"><nvpair id="job-managed" name="is-managed" value="false"/></meta_attributes>
		</primitive></resources>'
	scene_health 'problem: job is enabled, but is started on no node: the cause is the attribute is-managed of job' node2
	lab_in node1 crm_resource --resource job --meta --set-parameter target-role --parameter-value Stopped >/dev/null
	scene_health ': HEALTHY' node2
	lab_in node1 crm_resource --ban --resource service --node node2 >/dev/null
	scene_health 'UNPROTECTED.* problem: a move or ban keeps service .*not survive: the loss of node1 ' node2
	lab_in node2 crm_resource --clear --resource service >/dev/null
	scene_health ': HEALTHY' node2
	# DRBD's handler writes such a rule.
	lab_configure_live node1 '<constraints><rsc_location id="drbd-fence-by-handler-r0-service" rsc="service">
		<rule id="drbd-fence-by-handler-r0-rule-service" score="-INFINITY">
		<expression id="drbd-fence-by-handler-r0-expr" attribute="#uname" operation="ne" value="node1"/>
		</rule></rsc_location></constraints>'
	scene_health 'UNPROTECTED.* problem: only node1 can keep .*not survive: the loss of node1 ' node2
}
