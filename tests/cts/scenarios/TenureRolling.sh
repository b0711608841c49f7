# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness is dead, and both nodes are rebooted in turn: the service only moves. With the witness back, a failover works"
SCENARIO_SECONDS=400
scene_tenure_pair witness

# reboot_node LEAVER HEIR SECONDS
reboot_node()
{
	local since
	since=$(lab_now_ns)
	scene_tenure_by_pledge "$2" "$1"
	lab_require 20 "$2 serves" lab_service_runs "$2"
	sleep "$3"
	scene_rejoins "$1" "$2"
	scene_kept_quorum "$2" "$since" "while $1 was rebooted"
}

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect service stop:node1 start:node2 start:node1
	lab_power_off witness
	reboot_node node2 node1 0
	# The qarbd of this heir has never reached the witness.
	reboot_node node1 node2 "$SCENE_BEYOND_LEASE_S"

	lab_witness_boot witness
	scene_vote_returns node1 node2
	lab_expect steady node1
	lab_expect fenced node2
	since=$(lab_now_ns)
	lab_power_off node2
	scene_takes_over node1 "$since" 20 "the death of node2"
}
