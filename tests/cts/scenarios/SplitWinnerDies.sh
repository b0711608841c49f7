# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The winner of a split dies before it has fenced the loser: the loser takes over after its lease"
scene_fenced_pair witness

scenario()
{
	local since
	scene_pair_is_ready
	lab_bmc_fail node2
	lab_cut node1 node2
	lab_require 40 "node1 has won" lab_has_quorum_alone node1
	sleep 6
	lab_expect fenced node1
	lab_expect service start:node2
	since=$(lab_now_ns)
	lab_power_off node1
	scene_takes_over node2 "$since" 65 "the death of node1"
}
