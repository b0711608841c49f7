# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node and the witness share a switch, which breaks: neither node has the vote, and no service runs twice; with the switch repaired both vote again"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BROKEN=whole

scenario()
{
	local n
	scene_both_vote
	if [[ $LAB_BROKEN == whole ]]; then
		lab_isolate node1
	fi
	lab_isolate witness
	for n in node1 node2; do
		lab_demand 50 quorum "$n has ended its wait" lab_ring_is_active "$n" "${n#node}"
		lab_demand 5 quorum "$n has no quorum" lab_not_quorate "$n"
		lab_demand 10 novote "$n has no vote" lab_votes_not "$n"
	done
	lab_expect novote node1 node2
	lab_expect service stop:node1 start:node1
	sleep 6
	lab_expect mayvote node1 node2
	lab_heal
	for n in node1 node2; do
		lab_require 20 "$n has the vote again" lab_votes "$n"
	done
	lab_require 40 "node1 serves again" lab_service_runs node1
	lab_expect voting node1 node2
}
