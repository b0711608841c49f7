# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The heir of a pledge loses its disk, and keeps quorum while its qarbd is killed, restarted, reloaded and paused. Then disk and peer return"
scene_tenure_pair disk

scenario()
{
	scene_pair_is_ready
	scene_tenure_by_pledge node1 node2
	lab_disk_fail node1
	scene_holder_needs_no_arbiter
	lab_expect steady node1
	lab_disk_repair node1
	scene_rejoins node2 node1
	scene_vote_returns node1 node2
}
