# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cable is cut, and the loser's disk pauses before totem notices: corosync's late news of its vote gives it no quorum"
LAB_DEVICE=qarb
LAB_DISK=faulty
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_cut node1 node2
	# The vote ends and returns while the ring is broken. Corosync keeps its messages about that for the next ring.
	lab_disk_stall node2
	lab_require 2 "node2 has lost the vote" lab_votes_not node2
	lab_disk_repair node2
	lab_require 20 "node1 is alone and has the vote" scene_alone_with_vote node1
	sleep 1
	lab_require 5 "node2 has no vote" lab_votes_not node2
	lab_expect voting node1
}
