# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, corosync is killed under a running qarbd: the other node does not wait for totem's consensus"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_patient_start
	lab_expect steady node1
	lab_fault_signal node2 KILL corosync
	# After about 6 s the wait would end anyway, as after any second fault.
	lab_demand 5 fast "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_expect voting node1
}
