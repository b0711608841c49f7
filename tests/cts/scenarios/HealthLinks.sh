# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One of corosync's two links dies: qarbctl health names it on both nodes, and does not name the links to a node that is off"
LAB_DEVICE=qarb
LAB_SECOND_LINK=yes
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	scene_health ': HEALTHY' node1 node2
	lab_expect steady node1
	lab_mgmt ip link set m2 down
	scene_health "AT RISK.* problem: corosync's link 1 from node1 to node2 is down do: .*repair any lost link" node1
	scene_health "AT RISK.* problem: corosync's link 1 from node2 to node1 is down do: .*repair any lost link" node2
	lab_mgmt ip link set m2 up
	scene_health ': HEALTHY' node1 node2
	lab_power_off node2
	scene_health 'problem: node2 (is down|was fenced)' node1
	[[ $LAB_HEALTH != *link* ]] || lab_blame reported "health names a link to a node that is off"
	lab_expect voting node1
}
