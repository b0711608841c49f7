# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness is away during a split, and the idle node reaches it first: the node that served last wins"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB=workload:auto
LAB_SERVICE_NODE=node2

scenario()
{
	scene_both_vote
	scene_bridges
	lab_require 10 "node2's slot counts the service" lab_slot_weighs node1 node2 1
	scene_witness_late
}
