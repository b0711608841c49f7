# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node that reaches nothing goes on alone: the command and health name the node that must not boot behind the cut"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_witness_end TERM
	lab_power_off node2
	lab_require 30 "node1 has no quorum" lab_not_quorate node1
	lab_answers node1 0 'Keep node2 off until it can reach this node[^.]*\.[[:space:]]Do not start a missing node[^.]*\.$' "$LAB_QARBCTL" alone --others-are-off --yes
	scene_health 'keep node2 off until the network to node1 works' node1
	lab_demand 10 reported "the advice to boot node2 has its condition" boot_has_condition
}

boot_has_condition()
{
	lab_in node1 "$LAB_QARBCTL" health --output-as=json | grep 'could have quorum; then if node2 is off, boot it' >/dev/null
}
