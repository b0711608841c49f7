# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The winner of a split cannot fence the loser, and the witness is cut off for 5 s: the winner keeps quorum"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	lab_bmc_fail node2
	lab_cut node1 node2
	lab_require 40 "node1 has won" lab_has_quorum_alone node1
	lab_expect steady node1
	sleep 2
	lab_isolate witness
	sleep 5
	lab_split 1 2
	sleep 5
	lab_expect voting node1
}
