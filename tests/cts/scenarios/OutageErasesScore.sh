# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The only switch is away for 8 s, and a controller's deletion of its peer's attributes comes late: the promotion score returns, for either node. Then the primary dies, and the other node is promoted"
LAB_BRIDGE=yes
lab_as_set_up

has_score() { lab_in node1 cibadmin --query --xpath "//node_state[@uname='$1']//nvpair[@name='master-db'][@value]" >/dev/null 2>&1; }
refreshes() { echo $(($(lab_bridge_lines node1 "written again") + $(lab_bridge_lines node2 "written again"))); }

# The race is rare, so the request of the controller is made once more when the node is back.
loses_attributes()
{
	local before
	scene_switch_reboots
	# The attribute managers hold an election after the merge, and the winner writes everything.
	sleep 10
	lab_require 60 "both nodes are online again" lab_peers_online node1
	before=$(refreshes)
	lab_in node1 cibadmin --delete-all --force --xpath "//node_state[@uname='$1']/transient_attributes"
	lab_demand 20 late "$1 has its score again" has_score "$1"
	lab_demand 5 reported "a bridge logs its refresh" eval "((\$(refreshes) > $before))"
	lab_in node1 crm_resource --wait --timeout=30s
}

scenario_audit() { scene_audit_except 'service|steady|voting'; }

scenario()
{
	scene_bridges
	scene_primary_on_node1
	lab_require 20 "node2 has a score" has_score node2
	(($(refreshes) == 0)) || lab_blame reported "a bridge refreshes without a reason"
	loses_attributes node1
	loses_attributes node2
	lab_demand 30 service "node1 has the role" lab_is_promoted node1
	lab_expect unsteady node1
	lab_expect fenced node1
	lab_power_off node1
	lab_demand 60 late "node2 is promoted" lab_is_promoted node2
}
