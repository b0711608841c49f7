# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, qarbd is stopped on one of four nodes, and node1 is cut off: a cut of 3 s passes, and a lasting one leaves the majority"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=4

scenario()
{
	local rings
	scene_patient_start
	lab_expect steady node2 node3
	rings=$(lab_ring_count node2 2,3,4 || :)
	lab_device_stop node4
	sleep 3
	lab_split 1 2,3,4
	sleep 3
	lab_heal
	sleep 4
	(($(lab_ring_count node2 2,3,4) == rings)) || lab_blame ring "a cut of 3 s has split the cluster"
	lab_split 1 2,3,4
	lab_demand 14 fast "node1 is alone and has no quorum" scene_group_idle 1
	lab_demand 4 fast "nodes 2,3,4 have their own ring" lab_members_are node2 2,3,4
	lab_expect voting node2 node3
}
