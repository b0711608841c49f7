# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Without fencing, one of two survivors restarts qarbd and corosync together: the other one keeps its quorum"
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
	lab_announce_restart node2
	lab_cluster_stop node2
	lab_require 30 "node1 has its own ring" lab_ring_is_active node1 1
	lab_cluster_start node2
	lab_demand 40 voting "node2 has the vote again" lab_votes node2
	lab_expect voting node1 node2
}
