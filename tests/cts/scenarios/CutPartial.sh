# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of 3 nodes lose each other and both hear the third: the node that keeps breaking the pair's ring leaves, and the pair serves"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_SERVICE_NODE=node3

is_out() { lab_ended_by_itself "$1" || lab_was_fenced "$1"; }
one_is_out() { is_out node1 || is_out node2; }

scenario()
{
	local out=node1 pair=2,3
	scene_bridges
	lab_cut node1 node2
	# Totem chooses which end of the cut is left out.
	lab_demand 30 fenced "node1 or node2 leaves" one_is_out
	is_out node1 || out=node2 pair=1,3
	lab_expect fenced "$out"
	lab_demand 30 fenced "$out is fenced" lab_was_fenced "$out"
	lab_require 10 "nodes $pair have the vote" scene_group_serves "$pair"
	lab_service_runs node3 || lab_blame service "node3 does not serve any more"
	lab_expect voting node3
}
