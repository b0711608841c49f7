# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The disk of one node hangs for longer than X, then the cable is cut: never two sides with the vote"
LAB_DEVICE=qarb
LAB_DISK=faulty
LAB_PACEMAKER=no
LAB_FENCING=no
lab_short_lease # the end of a long one with its ring would hide a missing lease

scenario()
{
	scene_both_vote
	lab_expect steady node1
	lab_disk_stall node2
	sleep 4
	lab_cut node1 node2
	lab_require 40 "node1 is alone and has the vote" scene_alone_with_vote node1
	sleep 2
	lab_heal
	lab_disk_repair node2
	lab_require 40 "the nodes are one ring again" lab_members_are node1 1,2
	lab_require 20 "node2 has the vote again" lab_votes node2
	lab_expect voting node1 node2
}
