# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="A clone of node1 starts in a network where it reaches only the witness: it is refused and gets no vote, even when node1 dies"
LAB_DEVICE=qarb
LAB_DISK=witness
lab_short_lease
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_expect steady node2
	lab_expect casting node1 node2
	lab_split 1,2 3
	scene_clone_node1
	lab_cluster_start node3
	lab_expect novote node3
	sleep 2
	scene_explains node3 "clone"
	scene_witness_explains "lab.*$(lab_addr node3).*clone"
	lab_expect maycease node1 node2
	lab_power_off node1
	lab_demand 40 voting "node2 is alone and has the vote" scene_alone_with_vote node2
	sleep 2
	lab_expect voting node2
}
