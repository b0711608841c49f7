# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, a node loses only its disk: the other one decides ahead, but leaves the working ring alone"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_DISK=faulty

scenario()
{
	local since rings
	scene_patient_start
	lab_expect steady node1 node2
	rings=$(lab_ring_count node1)
	since=$(lab_now_ns)
	lab_disk_stall node2
	sleep 9
	(($(lab_ring_count node1) == rings)) || lab_blame ring "the ring was formed again"
	scene_decides_ahead node1 "$since"
	lab_disk_repair node2
	lab_require 20 "node2 has the vote again" lab_votes node2
	lab_expect voting node1 node2
}
