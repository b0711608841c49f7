# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process of qarbd hangs on the node that serves: the supervisor replaces it, nobody is fenced, and the cluster is HEALTHY"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000

scenario()
{
	local name
	scene_bridges
	scene_both_vote
	lab_expect steady node1 node2
	for name in decider voter disk0 service; do
		scene_hang node1 "qarbd-$name"
		sleep 2
		lab_demand 20 voting "node1 has the vote" lab_votes node1
	done
	scene_health ': HEALTHY' node1 node2
	lab_expect voting node1 node2
}
