# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health tells the truth on both nodes: one is cut off from one and from two of three witnesses, a witness is made anew, and a node dies"
LAB_DEVICE=qarb
LAB_ARBITERS=witness,witness,witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_expect steady node1
	scene_health 'HEALTHY.*split \(node1 wins\)' node1 node2

	lab_cut node2 witness2
	scene_health 'AT RISK.* problem: node2 does not reach witness2 .*node1 yes yes ok ok ok node2 yes yes ok LOST [0-9]+ s ok' node1 node2
	lab_cut node2 witness3
	lab_require 40 "node2 has lost the vote" lab_votes_not node2
	scene_health 'UNPROTECTED.* problem: node2 does not reach witness2 and witness3 .*not survive: the loss of node1 NODE.*node2 yes NO ok LOST [0-9]+ s LOST' node1 node2
	lab_heal
	lab_require 20 "node2 has the vote again" lab_votes node2
	scene_health HEALTHY node1 node2

	lab_witness_end TERM witness3
	scene_health 'AT RISK.* problem: the witness on host [0-9.]+ refuses connections' node1 node2
	lab_in witness3 find "$LAB_WITNESS_STATE" -maxdepth 1 -type f -delete
	lab_witness_start witness3
	scene_health 'AT RISK.* problem: arbiter witness3 is new or was emptied' node1 node2
	lab_in node1 "$LAB_QARBCTL" disk init --label lab-witness3 --cluster "$LAB_DISK_CLUSTER" \
		--nodes 1,2 "$(lab_arbiter_device witness3)" >/dev/null || lab_fail "disk init"
	lab_device_stop node2
	scene_health 'UNPROTECTED.* problem: node2 does not run qarbd' node1
	lab_device_start node2
	lab_require 20 "node2 has the vote again" lab_votes node2
	scene_health 'AT RISK.* problem: arbiter witness3 is new or was emptied' node1 node2

	# As health has promised, node1 keeps quorum.
	scene_health 'survives one of: the loss of node1 or node2 ' node1
	lab_power_off node2
	lab_require 40 "node1 is alone and has the vote" scene_alone_with_vote node1
	scene_health 'UNPROTECTED.*node2 NO NO LOST.* (is down|was fenced)' node1
	lab_expect voting node1
}
