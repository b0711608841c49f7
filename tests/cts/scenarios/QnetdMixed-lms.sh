# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair with lms, qarbd on node2 and corosync-qdevice on node1: both vote, also after a restart of the qnetd, and the lowest id wins a split"
lab_qnetd_pair
LAB_NET_QARBD=node2 LAB_NET_ALGORITHM=lms

scenario()
{
	# If qarbd logs in first, it needs 13 s in one ring to recognise its peer, and to change to lms.
	lab_require 45 "node1 has the vote" lab_votes node1
	scene_both_vote
	lab_qnetd_restart TERM 1
	sleep 2
	scene_both_vote
	scene_health ': HEALTHY.*node1 wins.* node1 yes yes ok.* node2 yes yes ok' node2
	lab_expect service
	scene_qnetd_split node1 node2
	lab_require 20 "node2 has booted" lab_booted node2
	lab_cluster_start node2
	scene_health 'problem: node1 runs, but is split from this node do: check the cluster network' node2
}
