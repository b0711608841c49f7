# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With wait_for_all, both nodes boot while the witness is down: health names the missing vote, and its command gives quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WAIT_FOR_ALL=1
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	local n cure=(corosync-cmapctl -s quorum.cancel_wait_for_all u8 1)
	scene_both_vote
	lab_witness_end TERM
	lab_power_off node1
	lab_power_off node2
	for n in node1 node2; do
		lab_power_on "$n"
		lab_cluster_start "$n"
	done
	lab_require 60 "the nodes have met" lab_members_are node1 1,2
	sleep 5
	lab_require 5 "node1 has no quorum" lab_not_quorate node1
	lab_answers node1 0 "wait-for-device.*${cure[*]}" "$LAB_QARBCTL" health --output-as=json
	lab_in node1 "${cure[@]}"
	for n in node1 node2; do
		lab_demand 5 counted "$n has quorum" lab_is_quorate "$n"
	done
	lab_witness_start
	scene_both_vote
	lab_expect voting node1 node2
}
