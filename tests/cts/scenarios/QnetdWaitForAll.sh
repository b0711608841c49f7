# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With lms and wait_for_all, the last node keeps quorum through a pause of 5 s and an outage of the qnetd of 20 s, but not through one of 40 s"
lab_qnetd_pair
LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no
LAB_NET_ALGORITHM=lms LAB_WAIT_FOR_ALL=1

scenario()
{
	local since
	scene_both_vote
	sleep 3
	since=$(lab_now_ns)
	scene_goes_on node1 60 lab_cluster_stop node2
	scene_kept_quorum node1 "$since" "when its peer stopped"
	lab_freeze node1
	sleep 5
	lab_thaw node1
	sleep 8
	scene_kept_quorum node1 "$since" "after its pause"
	lab_qnetd_restart KILL 20
	sleep 8
	scene_kept_quorum node1 "$since" "in the outage"
	lab_qnetd_restart KILL 40
	lab_not_quorate node1 || lab_fail "node1 has kept quorum beyond its lease"
}
