# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness is away during a split, so Pacemaker stops the agent workload: its node still wins"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_SERVICE_NODE=node2

scenario()
{
	scene_both_vote
	lab_weigh 10
	lab_require 30 "node2's slot has the weight" lab_slot_weighs node1 node2 10
	scene_witness_late
}
