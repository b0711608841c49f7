# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node starts its cluster while it hears only one of the two others: it stops again without a reboot, and the pair goes on"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_SERVICE_NODE=node3

scenario()
{
	scene_bridges
	lab_expect fenced node1
	lab_power_off node1
	lab_require 40 "node1 is fenced" lab_was_fenced node1
	lab_cut node1 node2
	lab_expect steady node2 node3
	lab_expect maystop node1
	lab_power_on node1
	lab_cluster_start node1
	lab_demand 180 fenced "node1 stops its corosync" lab_not_running node1 corosync
	! lab_ended_by_itself node1 || lab_blame fenced "node1 has rebooted"
	lab_require 20 "the pair has the vote" scene_group_serves 2,3
	lab_expect voting node2 node3
}
