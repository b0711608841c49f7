# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, a node is dropped in a pause and comes back without its cable: it reads that it has lost, and gives up its quorum"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_patient_start
	lab_expect steady node1
	lab_freeze node2
	lab_cut node1 node2
	lab_require 8 "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_thaw node2
	lab_demand 4 fast "node2 is alone and has no quorum" scene_group_idle 2
	scene_heal
}
