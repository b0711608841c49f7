# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Pacemaker is stopped on tie_breaker's idle node, and the cable is cut right after that: the other node goes on serving"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_SERVICE_NODE=node2

scenario()
{
	scene_both_vote
	scene_bridges
	lab_expect steady node2
	lab_pacemaker_stop node1
	lab_cut node1 node2
	lab_demand 40 voting "node2 has the vote" scene_alone_with_vote node2
	sleep 2
	lab_expect voting node2
}
