# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=QnetdSplitDiskless.sh
. "$LAB_TOP/tests/cts/scenarios/QnetdSplitDiskless.sh"
SCENARIO_TEXT="A DRBD primary has lost its disk, and the cable is cut before its next monitor: the node with the data wins"
SCENARIO_KNOWN_FAULT="pacemaker-knows fenced"

one_is_fenced() { lab_was_fenced node1 || lab_was_fenced node2; }

node2_wins_split()
{
	lab_expect fenced node1
	lab_expect service 'stop:node1?' 'start:node2?'
	lab_cut node1 node2
	lab_require 60 "a node is fenced" one_is_fenced
}

scenario()
{
	scene_both_vote
	imitate_drbd node1 Primary Diskless Secondary UpToDate
	imitate_drbd node2 Secondary UpToDate Primary Diskless
	promote_node1
	set_score node1 10000
	set_score node2 10000
	lab_in node1 crm_resource --wait --timeout=60s
	node2_wins_split
}
