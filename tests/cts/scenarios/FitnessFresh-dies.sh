# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Without fencing, a node loses power while a split waits for the checks: its peer keeps quorum"
SCENARIO_KNOWN_FAULT="during-a-decision steady"
lab_checked_pair witness "/bin/sleep 600" 15000

scenario()
{
	scene_both_vote
	lab_require 30 "node1 has the check time" lab_counted_times_are node1 17250
	lab_expect steady node2
	lab_cut node1 node2
	lab_require 20 "node1 is alone" lab_members_are node1 1
	lab_power_off node1
	lab_require 60 "node2 has quorum" lab_alone_with node2 1
}
