# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, two of three nodes die 2.5 s apart: the last one has quorum sooner than with the default times"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=3

scenario()
{
	scene_patient_start
	lab_expect steady node1
	lab_power_off node3
	sleep 2.5
	lab_power_off node2
	lab_demand 7 fast "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_expect voting node1
}
