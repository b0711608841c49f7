# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Corosync expects more votes than the cluster has: health says so, also without the witness, and its advice helps"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_answers node2 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=30
	lab_in node1 corosync-quorumtool -e 4
	lab_answers node2 0 "UNPROTECTED.*corosync-quorumtool -e 3" "$LAB_QARBCTL" health
	lab_witness_end TERM
	lab_require 90 "node2 has no quorum" lab_not_quorate node2
	lab_answers node2 0 "NO QUORUM.*corosync-quorumtool -e 3" "$LAB_QARBCTL" health
	lab_in node2 corosync-quorumtool -e 3
	lab_demand 5 counted "node2 has quorum" lab_is_quorate node2
	lab_witness_start
	lab_answers node2 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=30
	lab_expect voting node1 node2
}
