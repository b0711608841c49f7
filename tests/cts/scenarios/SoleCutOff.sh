# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node is cut off from everything, and an administrator takes it for dead: it has stopped before its peer serves"
scene_fenced_pair witness
LAB_QARB+=$'\noutage_ms: 6000'

scenario()
{
	scene_pair_is_ready
	scene_peer_shuts_down node1 node2
	lab_expect unsteady node1
	lab_expect service stop:node1 start:node2
	lab_bmc_fail node1
	lab_isolate node1
	lab_start_into node2 2
	lab_demand 30 wait "node1 loses quorum with its lease" lab_not_quorate node1
	lab_require 60 "qarbctl alone gives node2 quorum" lab_in node2 "$LAB_QARBCTL" alone --others-are-off --yes
	lab_require 30 "the fencing is confirmed by hand" lab_in node2 stonith_admin --confirm node1
	lab_require 90 "node2 serves" lab_service_runs node2
}
