# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The lone holder is shut down, and boots with the previous release: it serves, its peer's pledge ends when they meet, and a failover works"
# The earlier release is built first.
SCENARIO_SECONDS=900
scene_tenure_pair disk
LAB_EARLIER=$LAB_PREVIOUS_RELEASE

scenario_prepare() { lab_earlier_build; }

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect service stop:node1 start:node1 start:node2
	lab_expect fenced node1 node2
	scene_tenure_by_pledge node1 node2
	lab_shut_down node1
	lab_power_on node1
	lab_install node1 earlier
	since=$(lab_now_ns)
	lab_start_into node1 1
	scene_takes_over node1 "$since" 25 "its start"

	scene_is_rebooted node2
	lab_has_pledge node2 || lab_blame pledge "node2 has no pledge after its boot"
	lab_start_into node2 1,2
	lab_demand 20 pledge "node2 deletes its pledge" lab_lacks_pledge node2
	lab_require 60 "both nodes are online" lab_peers_online node2
	scene_vote_returns node1 node2
	since=$(lab_now_ns)
	lab_power_off node1
	scene_takes_over node2 "$since" 20 "the death of node1"
}
