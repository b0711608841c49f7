# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The node with tenure dies for good: its peer waits, health names the reason, and qarbctl alone lasts over a reboot"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB="cold_start: last"

scenario()
{
	local trace
	scene_all_may_wait
	lab_expect fenced node2
	lab_power_off node2
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	scene_health 'tenure: this node needs no arbiter now.* survives one of: the loss of arbiter' node1
	lab_answers node1 0 'Nothing to do' "$LAB_QARBCTL" alone --others-are-off --yes
	trace=$(lab_in node1 "$LAB_QARBCTL" trace)
	lab_answers node1 0 'all actions match' "$LAB_QARBCTL" replay "$trace"
	lab_answers node1 0 'needs no arbiter now, because node2' "$LAB_QARBCTL" timeline --since=10min
	lab_require 30 "node2 has booted" lab_booted node2
	lab_cut node1 node2
	lab_cluster_start node2
	scene_health 'NO QUORUM problem: node1 runs, but is split.* node1 went on alone' node2
	lab_answers node2 4 'node 1 is not off' "$LAB_QARBCTL" alone --others-are-off --yes
	lab_power_off node1
	lab_heal
	scene_health "NO QUORUM.* node1 went on alone.* run 'qarbctl alone --others-are-off'" node2
	lab_expect fenced node1
	lab_expect service start:node2
	lab_answers node2 0 'This node has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
	lab_demand 60 service "node2 serves" lab_service_runs node2
	lab_power_off node2
	lab_power_on node2
	lab_corosync_start node2
	lab_device_start node2
	lab_demand 60 voting "node2 has the vote after its reboot" scene_alone_with_vote node2
}
