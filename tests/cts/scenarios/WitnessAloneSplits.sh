# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of four nodes go on by one qarbctl alone, and a third joins them: after a split, no side has quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=4

scenario()
{
	local n
	scene_all_vote
	lab_witness_end TERM
	lab_power_off node3
	lab_power_off node4
	lab_require 90 "node1 has no quorum" lab_not_quorate node1
	scene_declare node2
	lab_demand 2 counted "node1 has quorum too" lab_is_quorate node1
	scene_stays node1 node2
	scene_boot_and_join node3
	scene_stayed node1 node2
	lab_split 1,2 3
	scene_decree_ends node1 node2 node3
	for n in node1 node2 node3; do
		lab_demand 20 counted "$n has no quorum" lab_not_quorate "$n"
	done
}
