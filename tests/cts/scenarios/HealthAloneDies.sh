# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node dies under qarbctl alone of 0.5.0: on its peer, health warns of two quorums before it advises the boot"
SCENARIO_SECONDS=900
lab_vote_taking_cluster node1

scenario()
{
	local n
	scene_alone_upgraded
	scene_boot_and_join node2
	lab_witness_start
	scene_both_vote
	sleep 5
	for n in node1 node2; do
		lab_answers "$n" 0 "problem: 'qarbctl alone' is in force" "$LAB_QARBCTL" health
	done
	lab_power_off node1
	lab_require 40 "node2 is alone and has the vote" scene_alone_with_vote node2
	lab_demand 10 reported "health warns" lab_health_says node2 "both sides of a cut could have quorum; then boot node1"
	lab_expect voting node2
}
