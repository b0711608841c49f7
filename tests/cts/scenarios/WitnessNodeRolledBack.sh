# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="node1 returns to a snapshot with memory after a later life has written its slot: it gets the vote again without a command"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

later_life_runs() { (($(scene_log_lines node2 'peer-up') > $1)); }

scenario()
{
	local before
	scene_both_vote
	lab_expect steady node2
	# The frozen node is the snapshot, and its clone is the later life.
	lab_split 1,2 3
	scene_clone_node1
	lab_freeze node1
	lab_require 30 "node2 has the vote alone" scene_alone_with_vote node2
	before=$(scene_log_lines node2 'peer-up')
	lab_cluster_start node3
	lab_require 40 "the later life writes the slot" later_life_runs "$before"
	lab_power_off node3
	sleep 3
	lab_thaw node1
	sleep 5
	lab_demand 40 voting "both nodes have the vote" scene_group_serves 1,2
	lab_expect voting node1 node2
}
