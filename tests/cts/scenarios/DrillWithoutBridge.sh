# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="qarbctl drill split runs on the winner without a fence bridge, and fencing is slow: the loser does not rejoin meanwhile"
lab_qnetd_pair
LAB_BRIDGE=no

scenario()
{
	scene_both_vote
	lab_delay_fencing node1 node2 15s
	lab_expect steady node1
	lab_expect fenced node2
	lab_answers node1 0 HEALTHY "$LAB_QARBCTL" health --wait=60 --accept=no-bridge
	lab_bg node1 drill.log "$LAB_QARBCTL" drill --yes split
	lab_require 60 "node1 wins" grep -q 'The cut stays' "$LAB_DIR/node1/drill.log"
	sleep 2
	! lab_wait 8 lab_is_quorate node2 || lab_blame drill "node2 is back before its fencing"
	lab_demand 60 drill "node2 is fenced" lab_was_fenced node2
	lab_demand 120 drill "the drill says what it has not checked" \
		grep -q 'fencing was NOT checked' "$LAB_DIR/node1/drill.log"
}
