# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair of 0.5.0 is upgraded while one node has tenure and the other a pledge: the service stays, and a failover works"
SCENARIO_SECONDS=900
scene_pair_of_0_5

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect steady node1
	scene_leaves_pledge

	lab_require 20 "node1 has a grace" scene_has_grace node1
	lab_install node1 today
	lab_announce_restart node1
	LAB_BRIDGE=no scene_restart node1 TERM 0
	lab_demand 20 tenure "node1 has no tenure" lab_tenure_is node1 false
	lab_demand 20 voting "node1 has the vote alone" scene_alone_with_vote node1
	scene_pledger_rejoins

	lab_expect unsteady node1
	lab_expect fenced node1
	lab_expect service start:node2
	since=$(lab_now_ns)
	lab_power_off node1
	scene_takes_over node2 "$since" 20 "the death of node1"
}
