# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health and explain tell the truth while the only witness is away, and after the loser of a split was fenced"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes

scenario()
{
	scene_bridges
	scene_both_vote
	lab_expect steady node1
	lab_witness_end TERM
	scene_health 'UNPROTECTED.* problem: the witness on host [0-9.]+ refuses connections.*not survive: the loss of node1 or node2 a network split' node1 node2
	lab_answers node1 0 'no part gets the vote' "$LAB_QARBCTL" explain
	lab_witness_start
	scene_health 'HEALTHY.*split \(node1 wins\)' node1 node2
	lab_expect fenced node2
	lab_cut node1 node2
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	scene_health 'UNPROTECTED.* problem: node2 .*not survive: the loss of node1 the loss of arbiter' node1
	lab_expect voting node1
}
