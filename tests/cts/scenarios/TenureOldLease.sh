# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node reboots, and its peer's slot still shows a long lease that was replaced: it does not wait for that lease"
scene_tenure_pair witness

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect service stop:node1 start:node2 stop:node2 start:node2
	scene_tenure_by_pledge node1 node2
	lab_require 20 "node1 has a grace" scene_has_grace node1
	lab_power_off witness
	scene_rejoins node2 node1
	scene_tenure_by_pledge node2 node1
	since=$(lab_now_ns)
	lab_witness_boot witness
	lab_require 90 "the witness grants node2" lab_was_logged node2 "$since" ' granted .* slots=0x2 '
	lab_shut_down node2
	lab_expect fenced node1
	since=$(lab_now_ns)
	lab_start_into node2 2
	scene_takes_over node2 "$since" 25 "its start"
}
