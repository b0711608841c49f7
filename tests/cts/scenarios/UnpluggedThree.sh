# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=Unplugged.sh
. "$LAB_TOP/tests/cts/scenarios/Unplugged.sh"
SCENARIO_TEXT="Three nodes: the service stays through a reboot of the switch. Then only two nodes are up, and the serving one loses when its cable is pulled"
LAB_NODES=3

scenario()
{
	scene_all_vote
	scene_bridges
	add_address 10.77.0.200 24 eth0
	lab_expect steady node1
	lab_expect fenced node2 node3
	lab_expect service "stop:node1?" start:node2
	lab_stamp lab fault cut node1 cable
	lab_switch sh -c 'ip link set p1 down; ip link set p2 down; ip link set p3 down; sleep 2; ip link set p2 up'
	lab_demand 60 fenced "the idle node2 is fenced" lab_was_fenced node2
	lab_demand 60 fenced "the idle node3 is fenced" lab_was_fenced node3
	sleep 5
	lab_switch ip link set p1 up

	lab_require 60 "node2 has power again" lab_has_power node2
	lab_cluster_start_once node2
	lab_require 90 "node2 is online again" lab_in node1 sh -c "crm_mon -1 | grep -q 'Online:.*node2'"
	lab_demand 40 back "node2 has the vote again" lab_votes node2
	sleep 10
	lab_expect unsteady node1
	lab_expect fenced node1
	pull_cable node1
	lab_demand 60 fenced "node1, which no client can reach, is fenced" lab_was_fenced node1
	lab_demand 30 service "node2 serves" lab_service_runs node2
}
