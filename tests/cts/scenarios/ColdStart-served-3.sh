# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Three nodes without workload: auto are stopped, and the one that served is the fastest: it starts alone"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_QARB="cold_start: last"
LAB_SERVICE_NODE=node2

scenario()
{
	scene_all_pacemakers_stop
	lab_cluster_stop node2
	lab_cluster_stop node3
	lab_require 20 "node1 has the last grant" scene_alone_with_vote node1
	lab_cluster_stop node1
	scene_server_starts_alone
}
