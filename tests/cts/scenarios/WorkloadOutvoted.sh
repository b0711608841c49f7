# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The idle node has two votes: the node that serves still wins the split, as health has said"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_QARB=workload:auto
LAB_NODE_VOTES="2 1"
LAB_DEVICE_VOTES=2
LAB_SERVICE_NODE=node2

scenario()
{
	scene_bridges
	lab_require 20 "node2's slot counts the service" lab_slot_weighs node1 node2 1
	scene_health 'node2 wins' node1
	scene_split_weighed node2 node1
}
