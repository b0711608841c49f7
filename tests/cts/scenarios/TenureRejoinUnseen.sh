# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node rejoins the holder while the witness is dead. The holder dies, and the witness returns: its old mark and lease delay nobody"
scene_tenure_pair witness

scenario()
{
	local since
	scene_pair_is_ready
	scene_tenure_by_mark
	# The witness must keep the mark, so it saves all that it has.
	sleep 5
	lab_witness_end TERM
	scene_rejoins node2 node1
	sleep 5
	lab_expect fenced node1
	lab_expect service start:node2
	since=$(lab_now_ns)
	lab_power_off node1
	lab_witness_start
	scene_takes_over node2 "$since" 25 "the death of node1"
}
