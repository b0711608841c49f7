# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of three nodes are up, one has lost the witness, and the other lacks it for 5 s: that node keeps quorum"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DISK=witness
LAB_PACEMAKER=no

scenario()
{
	scene_all_vote
	lab_expect steady node1
	lab_power_off node3
	lab_require 30 "two nodes have synchronised their ring" lab_ring_is_active node1 1,2
	sleep 3
	lab_cut node2 witness
	sleep 15
	lab_isolate witness
	sleep 5
	lab_heal
	sleep 5
	lab_expect voting node1
}
