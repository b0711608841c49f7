# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node's fence bridge stalls, and its qarbd is restarted: the node keeps its weight and wins the split"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_QARB=workload:auto
LAB_SERVICE_NODE=node2

scenario()
{
	scene_both_vote
	scene_bridges
	lab_require 10 "node2's slot counts the service" lab_slot_weighs node1 node2 1
	lab_fault_signal node2 STOP qarb-fence-bridge
	lab_require 20 "qarbd has given up on the bridge" lab_holds_weight node2 0
	sleep 1
	lab_slot_weighs node1 node2 1 || lab_blame weight "node2 has lost its weight with its bridge"
	lab_fault_signal node2 KILL qarbd-service
	sleep 1
	lab_slot_weighs node1 node2 1 || lab_blame weight "node2 has lost its weight with its service process"
	lab_device_stop node2
	LAB_BRIDGE=no lab_device_start node2
	lab_require 20 "node2 has the vote again" lab_votes node2
	lab_slot_weighs node1 node2 1 || lab_blame weight "node2 has lost its weight with its qarbd"
	scene_split_weighed node2 node1
}
