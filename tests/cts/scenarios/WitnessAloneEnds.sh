# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="When qarbctl alone has ended, the peer needs the usual votes again, and survives the death of the node that was alone"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_alone_rejoined
	lab_answers node1 0 'has ended' timeout 120 "$LAB_QARBCTL" standin end-alone
	lab_demand 5 counted "node2 needs two votes" scene_needs_votes node2 2
	lab_power_off node1
	sleep 10
	lab_demand 30 counted "node2 has quorum" lab_is_quorate node2
	lab_expect voting node2
}
