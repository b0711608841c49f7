# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, the cable is cut: health says that the cluster stands still, and is content again afterwards"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no

health_says()
{
	local said
	said=$(lab_in node1 "$(lab_program node1 qarbctl)" health --accept=patient-without-fencing) || :
	[[ $said == *"$1"* ]]
}

scenario()
{
	scene_patient_start
	lab_expect steady node1 node2
	lab_require 5 "health is content" health_says HEALTHY
	scene_health 'AT RISK.*needs Pacemaker to fence first' node1
	lab_cut node1 node2
	lab_demand 4 reported "health names the wait" health_says 'has waited for consensus'
	lab_heal
	lab_demand 6 reported "health is content again" health_says HEALTHY
	lab_expect voting node1 node2
}
