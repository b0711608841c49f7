# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Without fencing, one of two survivors loses its qarbd and then its network: it has no quorum when the other one goes on"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=3

scenario()
{
	scene_all_vote
	lab_cluster_stop node3
	sleep 8 # the others share a lease
	lab_expect steady node1
	lab_fault_signal node2 KILL qarbd
	sleep 1
	lab_isolate node2
	lab_require 30 "node1 has its own ring" lab_ring_is_active node1 1
	lab_require 30 "node2 has its own ring" lab_ring_is_active node2 2
	lab_expect voting node1
}
