# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of three nodes return after qarbctl alone of 0.5.0, and the witness does not: after --undo, every node has quorum"
SCENARIO_SECONDS=900
lab_vote_taking_cluster node1
LAB_NODES=3

scenario()
{
	local n
	scene_alone_upgraded
	scene_boot_and_join node2 node3
	sleep 5
	# Any write to this section, as by qarbd, makes votequorum read node1's file again (corosync.md).
	lab_in node1 corosync-cmapctl -s quorum.lab u8 1
	lab_answers node1 0 'This node has quorum' "$LAB_QARBCTL" alone --undo --yes
	sleep 2
	for n in node1 node2 node3; do
		lab_demand 5 counted "$n has quorum" lab_is_quorate "$n"
	done
	lab_witness_start
	for n in node1 node2 node3; do
		lab_require 60 "$n has the vote again" lab_votes "$n"
	done
	lab_expect voting node1 node2 node3
}
