# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cable is cut, and the loser's disk pauses before totem notices: corosync's late news of its vote gives it no quorum, not even for a moment"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_DISK=faulty
lab_short_lease

scenario()
{
	local since
	scene_both_vote
	since=$(lab_now_ns)
	lab_cut node1 node2
	# The vote ends and returns while the ring is broken. Corosync keeps its messages about that for the next ring.
	scene_vote_pauses node2
	scene_loser_stays_out "$since"
}
