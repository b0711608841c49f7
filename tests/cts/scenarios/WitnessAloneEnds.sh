# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="When qarbctl alone has ended, the peer needs the usual votes again, and survives the death of the node that was alone"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

needs_votes() { [[ $(lab_in "$1" corosync-quorumtool -s) =~ Quorum:\ +$2\  ]]; }

scenario()
{
	scene_alone lab_witness_end TERM
	lab_power_on node2
	lab_cluster_start node2
	lab_witness_start
	scene_both_vote
	sleep 5
	# Any write to this section, as by qarbd, makes votequorum read node1's file again (doc/corosync.md).
	lab_in node1 corosync-cmapctl -s quorum.lab u8 1
	lab_require 5 "node2 needs three votes" needs_votes node2 3
	lab_answers node1 0 'has ended' timeout 120 "$LAB_QARBCTL" standin end-alone
	lab_demand 5 counted "node2 needs two votes" needs_votes node2 2
	lab_power_off node1
	sleep 10
	lab_demand 30 counted "node2 has quorum" lab_is_quorate node2
	lab_expect voting node2
}
