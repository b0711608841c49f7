# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, the serving node stands still for 3 s: no node is fenced, and the service stays"
scene_patient_times

scenario()
{
	local rings
	scene_patient_start
	lab_expect steady node2
	rings=$(lab_ring_count node2 2)
	lab_freeze node1
	sleep 3
	lab_thaw node1
	sleep 8
	(($(lab_ring_count node2 2) == rings)) || lab_blame ring "node2 formed a ring without node1"
	lab_expect voting node1 node2
}
