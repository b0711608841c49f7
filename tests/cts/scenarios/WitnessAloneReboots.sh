# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node dies under qarbctl alone, its peer is told to go on, and it boots behind a cut: only the peer has quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_alone lab_witness_end TERM
	lab_power_off node1
	lab_power_on node2
	lab_cluster_start node2
	lab_require 30 "qarbd answers on node2" lab_decree_is node2 false
	scene_declare node2
	lab_expect steady node2
	lab_power_on node1
	lab_expect novote node1
	lab_cut node1 node2
	lab_cluster_start node1
	sleep 10
}
