# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The holder loses power and boots: with the witness it soon serves again, and without the witness it gets no vote"
scene_tenure_pair witness

scenario()
{
	local since
	scene_pair_is_ready
	scene_tenure_by_pledge node1 node2
	lab_expect fenced node2
	lab_expect service start:node1
	lab_power_off node1
	lab_power_on node1
	since=$(lab_now_ns)
	lab_start_into node1 1
	scene_takes_over node1 "$since" 25 "its start"
	scene_has_tenure node1

	lab_power_off_all node1 witness
	lab_expect novote node1
	lab_start_into node1 1
	sleep 10
}
