# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Times are made longer and shorter again under the running cluster; no vote is lost, and then a node dies"
LAB_DEVICE=qarb
lab_short_lease
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	scene_times 4500 2250 4500
	lab_require 5 "node1 tells of the longer hold" scene_slot_has node1 hold 2250
	lab_require 5 "node2 tells of the longer hold" scene_slot_has node2 hold 2250
	lab_require 5 "node1 warns of the long takeover time" scene_logged node1 "takeover time = 10212 ms: longer than"
	sleep 3
	scene_times 2250 1125 2250
	# The takeover time of the longer times is 10.2 s. The slot publishes the longer times until it is over.
	sleep 6
	scene_slot_has node1 hold 2250 || lab_blame reported "node1 forgot its longer hold too early"
	lab_require 30 "node1 tells of the shorter hold" scene_slot_has node1 hold 1125
	lab_require 30 "node2 tells of the shorter D" scene_slot_has node2 d 3375
	sleep 1
	lab_expect maycease node1 node2
	lab_expect unsteady node1
	lab_power_off node1
	lab_require 30 "node2 is alone and has the vote" scene_alone_with_vote node2
	sleep 2
	lab_expect voting node2
}
