# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Without fencing, the last node is cut off and its machine is started again elsewhere: the clone waits for the extended lease"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_QARB=$'cold_start: last\nrest_ms: 12000'

scenario()
{
	scene_both_vote
	scene_survives node1 node2
	scene_asleep node1
	lab_expect unsteady node1
	scene_clone_node1
	lab_split 1 "3,$(lab_id_of witness)"
	lab_cluster_start node3
	lab_require 60 "the lease of node1 ends" lab_not_quorate node1
	lab_demand 60 voting "the clone has quorum" lab_is_quorate node3
}
