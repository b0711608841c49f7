# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process of qarbd is stopped for 5 s while both nodes are up: that costs at most the vote of its own node"
LAB_DEVICE=qarb
LAB_QARB=outage_ms:0

scenario()
{
	local name
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node2
	scene_stop node1 qarbd 5
	scene_stop node1 qarbd-service 5
	for name in qarbd-{decider,voter,disk0}; do
		lab_fault_signal node1 STOP "$name"
		# Only the node's own hold, or corosync's timer, ends the last vote.
		lab_demand 5 novote "node1 gives up the vote without $name" lab_votes_not node1
		sleep 5
		lab_fault_signal node1 CONT "$name"
		lab_require 20 "node1 has the vote again" lab_votes node1
	done
	lab_expect voting node1 node2
}
