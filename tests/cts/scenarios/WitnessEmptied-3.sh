# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of three nodes need the vote, and the witness restarts without its state: they keep quorum beyond their lease"
SCENARIO_KNOWN_FAULT="witness-state steady"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DISK=witness
LAB_QARB=$'cold_start: last\noutage_ms: 10000'

scenario()
{
	scene_all_vote
	lab_shut_down node3
	lab_require 30 "node1 and node2 have the vote" scene_group_serves 1,2
	lab_expect steady node1 node2
	lab_expect service 'stop:node1?'
	sleep 3
	lab_witness_forget
	lab_wait 30 lab_votes_not node1 || :
	sleep 2
}
