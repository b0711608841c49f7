# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, the cable is cut for 15 s: no node is fenced, and the service stays"
scene_patient_times

scenario()
{
	scene_patient_start
	lab_expect steady node1 node2
	lab_cut node1 node2
	sleep 15
	lab_heal
	# Until token + consensus are over.
	sleep 8
	lab_expect voting node1 node2
}
