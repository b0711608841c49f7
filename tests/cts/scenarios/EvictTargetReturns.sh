# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker goes on while the order for its node waits for the fencer: the order is withdrawn, and nobody is fenced"
lab_evicting_pair
LAB_DC=node1
LAB_RETURNS=yes

scenario()
{
	scene_bridges
	lab_expect steady node2
	lab_pacemaker_signal node1 STOP
	sleep 55
	lab_signal node2 STOP pacemakerd
	lab_signal node2 STOP pacemaker-fenced
	lab_require 40 "node2 orders the eviction" lab_bridge_said node2 "eviction node=1"
	if [[ $LAB_RETURNS == yes ]]; then
		scene_hang_ends node2 node1
		lab_demand 10 asked "the order is withdrawn" lab_bridge_said node2 "eviction node=1 .*withdrawn"
	fi
	lab_pacemaker_signal node2 CONT
	sleep 25
	lab_expect voting node1 node2
}
