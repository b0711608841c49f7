# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, one of three nodes is cut off, and then another one dies: the wait is no longer than with the default times"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=3

scenario()
{
	scene_patient_start
	lab_expect steady node1
	lab_split 1,2 3
	sleep 3
	lab_power_off node2
	lab_demand 9 fast "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_demand 3 fast "node3 is alone and has no quorum" scene_group_idle 3
	lab_expect voting node1
}
