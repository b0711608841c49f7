# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Health names qarbctl alone as the last resort, reports it while it is in force, and is content when all are back"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_witness_end TERM
	lab_power_off node2
	lab_require 30 "node1 has no quorum" lab_not_quorate node1
	scene_health "NO QUORUM.* run 'qarbctl alone --others-are-off'" node1
	lab_answers node1 0 'This node has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
	scene_health "UNPROTECTED.* also: 'qarbctl alone' is in force" node1
	[[ $LAB_HEALTH != *"run 'qarbctl alone"* ]] || lab_blame reported "$LAB_HEALTH"
	scene_boot_and_join node2
	lab_witness_start
	scene_decree_ends node1
	lab_answers node2 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=30
	lab_expect voting node1 node2
}
