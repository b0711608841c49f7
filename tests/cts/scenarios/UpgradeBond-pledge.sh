# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node of 0.5.0 has tenure by a pledge alone, and is cut off: its upgraded peer obeys that. After they have met, the old node has the short wait"
SCENARIO_SECONDS=900
scene_pair_of_0_5

scenario()
{
	scene_pair_is_ready
	lab_expect steady node1
	lab_cut node1 witness
	scene_leaves_pledge

	lab_isolate node1
	lab_expect novote node2
	lab_start_into node2 2
	sleep 20
	scene_health 'NO QUORUM.* node1 went on alone' node2
	lab_power_off node2
	lab_expect mayvote node2
	lab_heal
	scene_pledger_rejoins

	lab_expect unsteady node1
	lab_expect service stop:node1
	lab_bmc_fail node1
	lab_isolate node1
	lab_demand 19 wait "node1 gives up" lab_not_quorate node1
	lab_require 30 "the service stops" scene_service_stopped node1
}
