# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, a node keeps quorum when its peer shuts down cleanly, whether qarbd or corosync stops first"
lab_qnetd_pair
LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

scenario()
{
	scene_both_vote
	sleep 1
	lab_expect steady node2
	lab_cluster_stop node1
	sleep 4
	lab_cluster_start node1
	lab_require 20 "node1 has the vote again" lab_votes node1
	sleep 2
	lab_stamp node1 cluster stop
	lab_signal node1 TERM corosync
	sleep 6
	lab_expect voting node2
}
