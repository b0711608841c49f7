# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With cold_start: last, Pacemaker is stopped on both nodes, and the idle node ends last: the node that served starts alone"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_QARB="cold_start: last"

scenario()
{
	local n
	scene_both_vote
	scene_bridges
	lab_expect service stop:node1
	for n in node2 node1; do
		lab_signal "$n" TERM pacemakerd
		lab_require 30 "Pacemaker on $n ends" lab_not_running "$n" pacemakerd
	done
	sleep 12 # longer than the bridge tolerates an unclear state
	lab_cluster_stop node1
	lab_require 20 "node2 has the last grant" scene_alone_with_vote node2
	lab_cluster_stop node2
	LAB_PACEMAKER=no lab_cluster_start node1
	lab_demand 30 voting "node1 has the vote alone" scene_alone_with_vote node1
	lab_expect voting node1
}
