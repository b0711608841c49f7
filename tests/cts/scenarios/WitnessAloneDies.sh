# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node dies soon after qarbctl alone, when its peer and the witness are back: the peer keeps quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_alone lab_witness_end TERM
	scene_boot_and_join node2
	lab_witness_start
	lab_require 60 "node2 has the vote" lab_votes node2
	sleep 5
	lab_expect steady node2
	lab_power_off node1
	lab_demand 40 steady "node2 has quorum" lab_alone_with node2 1
}
