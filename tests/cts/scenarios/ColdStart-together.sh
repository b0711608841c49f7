# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Both nodes are stopped at the same moment: the node that served starts alone"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB=$'workload: auto\ncold_start: last\nrest_ms: 12000'
LAB_SERVICE_NODE=node2

scenario()
{
	local first
	scene_all_pacemakers_stop
	lab_cluster_stop node1 &
	first=$!
	lab_cluster_stop node2
	wait "$first" || exit 1
	scene_server_starts_alone
}
