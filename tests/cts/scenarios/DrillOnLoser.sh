# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="qarbctl drill split runs on the loser, and fencing is slow: that node does not rejoin while its fencing is pending"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_bridges
	lab_delay_fencing node1 node2 15s
	lab_expect steady node1
	lab_expect fenced node2
	lab_bg node2 drill.log "$LAB_QARBCTL" drill --yes split
	lab_require 60 "node2 loses" grep -q 'The cut stays' "$LAB_DIR/node2/drill.log"
	! lab_wait 10 lab_is_quorate node2 || lab_blame drill "node2 is back before its fencing"
	lab_demand 60 drill "node2 is fenced" lab_was_fenced node2
}
