# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=Unplugged-lms.sh
. "$LAB_TOP/tests/cts/scenarios/Unplugged-lms.sh"
SCENARIO_TEXT="Clients come by a card of their own. The serving node stays when it loses the cable of corosync, the default route and a replication address. It loses when both its ports die beside a direct cable"

# The cable of eth2 ends at port2.
add_card()
{
	lab_in "$1" sh -e -c 'ip link add eth2 up type veth peer name port2; ip link set port2 up
		ip route add default via 10.77.0.254'
}

scenario()
{
	scene_both_vote
	scene_bridges
	add_card node1
	add_card node2
	add_address 10.77.0.200 24 eth0
	add_address 192.0.2.100 32 eth2
	lab_require 30 "node1 would win a plain split" is_predicted node1
	lab_expect steady node1
	lab_expect fenced node2
	lab_expect service "stop:node1?" start:node2
	pull_cable node1
	lab_demand 40 fenced "the idle node2 is fenced" lab_was_fenced node2
	sleep 5
	lab_switch ip link set p1 up

	scene_returns node2 node1
	add_card node2
	lab_require 30 "node1 would win a plain split" is_predicted node1
	lab_expect unsteady node1
	lab_expect steady node2
	lab_expect fenced node1
	lab_in node1 ip link set port2 down
	scene_health "node1.* has lost eth2, the card of the service address 192.0.2.100" node1 node2
	lab_in node1 ip link set port2 up
	lab_in node1 crm_resource --resource ip-eth0 --meta --set-parameter target-role --parameter-value Stopped
	sleep 4
	lab_in node1 ip link set port2 down
	pull_cable node1
	lab_switch ip link set p2 down
	lab_demand 40 fenced "node1, which no client can reach, is fenced" lab_was_fenced node1
	lab_demand 30 service "node2 has the address" has_address node2 192.0.2.100
}
