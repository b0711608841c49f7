# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness and the heir of a pledge die: qarbctl alone frees the other node, also after a restart and --undo"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB="cold_start: last"

scenario()
{
	scene_all_may_wait
	lab_witness_end TERM
	lab_cluster_stop node2
	scene_health 'UNPROTECTED, but has quorum.* next: this node keeps the vote.* tenure: this node needs no arbiter' node1
	[[ $LAB_HEALTH != *"qarbctl alone"* ]] || lab_blame reported "$LAB_HEALTH"
	lab_power_off node1
	lab_corosync_start node2
	lab_device_start node2
	scene_health "NO QUORUM problem: node1 went on alone.* run 'qarbctl alone --others-are-off'" node2
	lab_answers node2 0 'dry run' "$LAB_QARBCTL" alone --others-are-off --dry-run
	lab_answers node2 0 '^1 [0-9]' cat /var/lib/qarb/pledge
	lab_answers node2 0 'This node has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
	lab_answers node2 4 'would lose quorum' "$LAB_QARBCTL" alone --undo --yes
	LAB_PACEMAKER=no lab_cluster_stop node2
	lab_expect fenced node1
	lab_expect service start:node2
	lab_cluster_start node2
	lab_demand 90 service "node2 serves" lab_service_runs node2
	lab_witness_start
	lab_demand 90 voting "node2 has the vote" lab_votes node2
	lab_answers node2 0 'This node has quorum' "$LAB_QARBCTL" alone --undo --yes
	scene_health 'UNPROTECTED, but has quorum' node2
	lab_expect voting node2
}
