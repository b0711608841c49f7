# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on a node whose qarbd works: health reports it, and the node can be evicted by hand"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DC=node1
LAB_REBOOTS=yes

reports_the_hang()
{
	[[ $(lab_in node2 "$LAB_QARBCTL" health) == *"controller on node1 does not answer"* ]]
}

scenario()
{
	scene_bridges
	lab_place_device node1 node1
	lab_expect steady node2
	lab_demand 20 reported "health reports no hang yet" eval '! reports_the_hang'
	lab_pacemaker_signal node1 STOP
	lab_demand 30 reported "health reports the hang" reports_the_hang
	lab_expect fenced node1
	lab_expect service start:node2
	lab_answers node2 0 '' "$LAB_QARBCTL" evict node1
	lab_demand 40 late "node2 serves" lab_service_runs node2
}
