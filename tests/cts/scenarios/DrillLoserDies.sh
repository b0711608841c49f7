# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The loser of qarbctl drill split goes down by itself: the drill succeeds only when the slow fence device has acted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

drill_says() { grep -q "$1" "$LAB_DIR/node1/drill.log"; }

scenario()
{
	scene_bridges
	lab_delay_fencing node1 node2 15s
	lab_expect steady node1
	lab_expect fenced node2
	lab_bg node1 drill.log "$LAB_QARBCTL" drill --yes split
	lab_require 60 "node1 wins" drill_says '^ *[0-9.]* s  node2 is cut off'
	lab_power_off node2
	lab_demand 60 drill "the drill succeeds" drill_says 'Result: as expected'
	lab_was_fenced node2 || lab_blame drill "the drill has succeeded before the fencing"
}
