# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Pacemaker stops on the standby, then on the serving node, and the nodes follow in that order: only the node that served starts alone"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_QARB=$'workload: auto\ncold_start: last'
LAB_SERVICE_NODE=node2

scenario()
{
	scene_all_pacemakers_stop
	lab_cluster_stop node1
	lab_require 20 "node2 has the last grant" scene_alone_with_vote node2
	lab_cluster_stop node2
	LAB_PACEMAKER=no lab_cluster_start node1
	! lab_wait 15 scene_alone_with_vote node1 || lab_blame novote "node1 has the vote, although node2 served last"
	lab_cluster_stop node1
	scene_server_starts_alone
}
