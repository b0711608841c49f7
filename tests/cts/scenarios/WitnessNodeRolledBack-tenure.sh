# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node returns to a snapshot with memory and tenure after a later life had the vote: it gets tenure again without a command"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB="cold_start: last"

has_logged() { (($(scene_log_lines "$1" "$2") >= $3)); }

scenario()
{
	scene_both_vote
	scene_bridges
	lab_cluster_stop node2
	lab_require 20 "node1 has tenure" has_logged node1 tenure-begins 1
	lab_expect service stop:node1
	lab_pacemaker_stop node1
	lab_expect unsteady node1
	# The frozen node is the snapshot, and its clone is the later life.
	lab_split 1,2 3
	scene_clone_node1
	lab_in node1 tar -C / -c var/lib/pacemaker/cib | lab_in node3 tar -C / -x
	lab_freeze node1
	LAB_PACEMAKER=no lab_cluster_start node3
	lab_require 40 "the later life has tenure" has_logged node3 tenure-begins 1
	lab_power_off node3
	sleep 3
	lab_thaw node1
	lab_demand 20 voting "the old tenure ends" has_logged node1 tenure-ends 1
	lab_demand 60 voting "node1 has tenure again" has_logged node1 tenure-begins 2
	lab_demand 10 voting "node1 has the vote alone" scene_alone_with_vote node1
	LAB_PACEMAKER=no lab_cluster_start node2
	lab_demand 40 voting "both nodes have the vote" scene_group_serves 1,2
	lab_expect voting node1 node2
}
