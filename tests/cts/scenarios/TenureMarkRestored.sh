# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness goes back to a snapshot without the mark, and the other node boots behind a cut without its pledge: only the holder has quorum"
scene_tenure_pair witness

scenario()
{
	scene_pair_is_ready
	lab_expect steady node1
	lab_witness_snapshot
	scene_tenure_by_pledge node1 node2
	lab_witness_restore
	lab_require 30 "node1 notices the restore" scene_logged node1 "older state|older-state"
	lab_power_on node2
	lab_in node2 rm "$LAB_PLEDGE"
	lab_cut node1 node2
	lab_expect novote node2
	lab_start_into node2 2
	sleep "$SCENE_BEYOND_LEASE_S"
	lab_expect voting node1
}
