# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With wait_for_all, a node starts without its peer and the qnetd: the last resort of health gives it quorum"
lab_qnetd_pair
LAB_WAIT_FOR_ALL=1 LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

scenario()
{
	scene_both_vote
	lab_cluster_stop node2
	lab_cluster_stop node1
	lab_fault_signal qnetd TERM corosync-qnetd
	lab_cluster_start node1
	scene_health "NO QUORUM.*wait_for_all.* run 'qarbctl alone --others-are-off'" node1
	lab_answers node1 0 'This node has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
}
