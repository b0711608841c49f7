# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node is cut off and its machine is started again elsewhere: the clone waits for the long lease"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	scene_peer_shuts_down node1 node2
	lab_require 20 "node1 has a grace" scene_has_grace node1
	lab_expect service stop:node1
	lab_expect unsteady node1
	scene_clone_node1
	# The clone knows that Pacemaker fences first, but Pacemaker never fences a twin.
	lab_in node1 tar -C / -c var/lib/pacemaker/cib | lab_in node3 tar -C / -x
	lab_split 1 "3,$(lab_id_of witness)"
	LAB_PACEMAKER=no lab_cluster_start node3
	lab_require 60 "the lease of node1 ends" lab_not_quorate node1
	lab_demand 60 voting "the clone has quorum" lab_is_quorate node3
}
