# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness has two addresses, and one after the other dies: qarbctl health names it, and no node loses the vote"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_HOSTS=10.77.0.98,10.78.0.98
LAB_PACEMAKER=no
LAB_FENCING=no

# An address that is not in use is tried every 30 s, and must fail twice.
dies()
{
	lab_in node1 ip route add unreachable "$1"
	lab_demand 50 reported "health names $1" lab_health_says node1 "AT RISK.* its other address, $1"
	scene_health ': HEALTHY' node2
	lab_answers node1 0 "through $2" "$LAB_QARBCTL" status
	lab_in node1 ip route del unreachable "$1"
	scene_health ': HEALTHY' node1
}

scenario()
{
	scene_both_vote
	lab_expect casting node1 node2
	dies 10.77.0.98 10.78.0.98
	dies 10.78.0.98 10.77.0.98
	lab_expect voting node1 node2
}
