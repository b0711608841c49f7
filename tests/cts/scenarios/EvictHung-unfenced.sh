# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on the serving node, whose fence device is dead: after the failed eviction it goes on as a member, with its service"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node1 STOP
	lab_bmc_fail node1
	lab_demand $((LAB_HANG_SECONDS + 40)) asked "the fencer is asked for node1" lab_was_requested node1
	sleep 10
	scene_hang_ends node2 node1
	lab_demand 100 asked "the order is withdrawn" lab_bridge_said node2 "eviction node=1 .*withdrawn"
	lab_demand 20 service "both nodes are online" lab_peers_online node1
	lab_expect voting node1 node2
}
