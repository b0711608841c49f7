# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cable between two nodes fails and works again a dozen times: two sides never have the vote, and no cut of a settled ring costs the winner its quorum"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no

flap()
{
	lab_cut node1 node2
	sleep "$1"
	lab_heal
}

scenario()
{
	local seconds
	scene_both_vote
	lab_expect steady node1
	for seconds in 7.5 0.9 9 2.7 6.9 0.3 4.5 3.3; do
		flap "$seconds"
		# A ring that the cut has broken forms within this time.
		sleep 7
		lab_require 40 "the nodes are one ring again" lab_ring_is_active node1 1,2
	done
	# These cuts can hit a ring that synchronises. Without fencing that costs quorum, so only overlaps are judged here.
	lab_expect unsteady node1
	for seconds in 12 1.5 7.8 10.5; do
		flap "$seconds"
		sleep 2
	done
	scene_heal
}
