# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, a node loses its cable and its disk: it gives up its quorum without waiting for totem's consensus"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_DISK=faulty

scenario()
{
	scene_patient_start
	lab_expect steady node1
	lab_disk_stall node2
	lab_cut node1 node2
	lab_demand 8 fast "node2 is alone and has no quorum" scene_group_idle 2
	lab_demand 4 fast "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_disk_repair node2
	scene_heal
}
