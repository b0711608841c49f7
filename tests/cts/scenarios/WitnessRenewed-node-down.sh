# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness loses its state while a node is off: nothing is renewed until that node is back, and health says so"
LAB_DEVICE=qarb
LAB_DISK=witness
lab_short_lease
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_power_off node2
	lab_require 20 "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_witness_forget
	lab_demand 60 novote "node1 has no vote" lab_votes_not node1
	lab_expect novote node1
	scene_health 'has lost its state, and heals when node2 is back' node1
	sleep 3
	! lab_witness_said renewed || lab_blame novote "the disk was renewed without node2"
	lab_expect mayvote node1
	lab_power_on node2
	lab_cluster_start_once node2
	scene_disk_renewed node1 node2
	scene_vote_returns node2
	lab_expect voting node1 node2
}
