# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, the serving node loses power: the other one serves long before totem's consensus is over"
scene_patient_times

scenario()
{
	scene_patient_start
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	lab_power_off node1
	lab_demand 12 fast "node2 serves" lab_service_runs node2
	lab_ended_consensus node2 || lab_blame reported "node2 has not logged that it ended the wait"
	lab_expect voting node2
}
