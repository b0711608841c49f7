# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair with udpu whose file has no nodeid: qarbd takes the ids that corosync derives, and the survivor keeps quorum"
lab_qnetd_pair
LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no
LAB_TRANSPORT=udpu LAB_WRITES_IDS=no LAB_ID_BASE=$((10 << 24 | 77 << 16))

scenario_prepare()
{
	[[ $(corosync -v) != *without_udpu* ]] || lab_skip "this corosync has no udpu, and knet needs ids"
}

scenario()
{
	scene_both_vote
	scene_health ': HEALTHY' node1 node2
	lab_answers node1 0 good "$LAB_QARBCTL" check
	lab_expect steady node2
	lab_cluster_stop node1
	sleep 3
	lab_expect voting node2
}
