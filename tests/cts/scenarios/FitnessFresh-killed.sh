# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd and a heuristic but no fencing, a node's qarbd is killed in a split: that node soon loses its old quorum"
SCENARIO_KNOWN_FAULT="during-a-decision waiting"
lab_checked_pair qnetd /bin/true

scenario()
{
	scene_both_vote
	lab_require 30 "node1 has the check time" lab_counted_times_are node1 17250
	# A hello must make the connections clear.
	sleep 4
	lab_cut node1 node2
	sleep 2
	lab_client_kill node1
	lab_require 40 "node2 has quorum" lab_alone_with node2 1
	lab_require 40 "node1 loses quorum" lab_alone_with node1 0
}
