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
	for n in node1 node2 node3; do
		lab_require 60 "$n has the vote" lab_votes "$n"
	done
	lab_witness_end TERM
	lab_power_off node2
	lab_power_off node3
	lab_require 90 "node1 has no quorum" lab_not_quorate node1
	lab_answers node1 0 'This node has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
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
