# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of three nodes and the witness return after qarbctl alone: it ends automatically, without a loss of quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_NODES=3
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	local since n
	scene_alone lab_witness_end TERM
	since=$(lab_now_ns)
	for n in node2 node3; do
		lab_power_on "$n"
		lab_cluster_start "$n"
	done
	lab_witness_start
	lab_answers node1 0 'has ended' timeout 120 "$LAB_QARBCTL" standin end-alone
	lab_answers node2 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=30
	scene_kept_quorum node1 "$since" "when its votes fell"
	lab_expect voting node1 node2 node3
}
