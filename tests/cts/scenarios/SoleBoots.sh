# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node loses power and boots: it has quorum without waiting for its own extended lease"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_QARB=$'cold_start: last\nrest_ms: 12000'

scenario()
{
	scene_sole
	scene_asleep node1
	lab_expect unsteady node1
	lab_power_off node1
	lab_power_on node1
	LAB_PACEMAKER=no lab_cluster_start node1
	lab_demand 25 wait "node1 has the vote alone" scene_alone_with_vote node1
	lab_expect voting node1
}
