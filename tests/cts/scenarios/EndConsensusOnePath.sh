# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus and the witness on the cluster's own network, a node's port fails for 4.2 s: no node is dropped"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_DISK=witness

scenario()
{
	local rings
	scene_patient_start
	lab_expect steady node1 node2
	rings=$(lab_ring_count node1 1 || :)
	lab_isolate node2
	sleep 4.2
	lab_heal
	sleep 4
	(($(lab_ring_count node1 1) == rings)) || lab_blame ring "node1 formed a ring without node2"
	lab_require 20 "node2 has the vote again" lab_votes node2
	lab_expect voting node1 node2
}
