# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness loses power shortly after node2 has died: node1 keeps its vote and its service"
LAB_DEVICE=qarb
LAB_DISK=witness

scenario()
{
	scene_sole
	lab_expect casting node1
	sleep 2
	lab_power_off witness
	sleep 2
	lab_witness_boot witness
	lab_demand 10 back "node1 uses the witness again" lab_status_says node1 "witness[^ ]*: in use"
	scene_vote_returns node1
	lab_expect voting node1
}
