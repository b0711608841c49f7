# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process of qarbd is killed on one node, then on the other: no node loses the vote"
LAB_DEVICE=qarb

scenario()
{
	local name
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	for name in qarbd-{decider,voter,disk0,service}; do
		scene_kill node1 "$name"
		sleep 3
		scene_kill node2 "$name"
		sleep 3
	done
	lab_expect voting node1 node2
}
