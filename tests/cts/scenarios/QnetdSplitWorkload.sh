# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd and an unchanged file, the serving node wins a split against the lowest id"
lab_qnetd_pair
LAB_SERVICE_NODE=node2

scenario()
{
	scene_both_vote
	scene_health 'HEALTHY.*node2 wins' node1 node2
	lab_expect service
	scene_qnetd_split node2 node1
	lab_answers node2 0 '"step": "workload"' "$LAB_QARBCTL" why --output-as=json
}
