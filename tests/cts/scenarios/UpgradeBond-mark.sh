# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node of 0.5.0 has tenure by its mark, and is cut off: its upgraded peer obeys that beyond any lease, until qarbctl alone frees it"
SCENARIO_SECONDS=900
scene_pair_of_0_5
LAB_QARB+=$'\noutage_ms: 3000'

scenario()
{
	scene_pair_is_ready
	scene_leaves_pledge
	lab_require 20 "node1 has a grace" scene_has_grace node1
	sleep 3
	lab_isolate node1

	# Only the mark may hold node2 back.
	lab_in node2 rm "$LAB_PLEDGE"
	lab_in node2 sed -i 's/cold_start: last/cold_start: any/' /etc/corosync/corosync.conf
	lab_expect novote node2
	lab_start_into node2 2
	sleep 35
	scene_health "NO QUORUM.* node1 went on alone.* run 'qarbctl alone --others-are-off'" node2

	lab_power_off node1
	lab_expect mayvote node2
	lab_expect fenced node1
	lab_expect service start:node2
	lab_answers node2 0 'has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
	lab_demand 60 service "node2 serves" lab_service_runs node2
}
