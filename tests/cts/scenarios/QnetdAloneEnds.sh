# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The qnetd and the peer return after qarbctl alone: it ends automatically, without a loss of quorum"
lab_qnetd_pair
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_BRIDGE=no

scenario()
{
	local since
	scene_both_vote
	scene_alone lab_fault_signal qnetd TERM corosync-qnetd
	since=$(lab_now_ns)
	lab_power_on node2
	lab_cluster_start node2
	lab_qnetd_serve
	lab_answers node1 0 'has ended' timeout 120 "$LAB_QARBCTL" standin end-alone
	sleep 3
	scene_kept_quorum node1 "$since" "when its votes fell"
	lab_expect voting node1 node2
}
