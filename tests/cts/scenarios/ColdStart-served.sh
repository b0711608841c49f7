# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="All nodes are stopped, and the idle one is slower and gets the last grant: the node that served starts alone"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB=$'workload: auto\ncold_start: last\nrest_ms: 12000'
LAB_SERVICE_NODE=node2

scenario()
{
	scene_all_pacemakers_stop
	lab_cluster_stop node2
	lab_require 20 "node1 has the last grant" scene_alone_with_vote node1
	sleep 1
	lab_cluster_stop node1
	scene_server_starts_alone
}
