# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair with ffsplit, qarbd on node1 and corosync-qdevice on node2: both vote, also after a restart of the qnetd, and the lowest id wins a split"
lab_qnetd_pair
LAB_NET_QARBD=node1 LAB_NET_ALGORITHM=ffsplit

scenario()
{
	scene_both_vote
	lab_qnetd_restart TERM 1
	sleep 2
	scene_both_vote
	scene_health ': HEALTHY.*node1 wins.* node1 yes yes ok.* node2 yes yes ok' node1
	lab_expect service
	scene_qnetd_split node1 node2
}
