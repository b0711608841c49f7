# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="No heuristics, and a witness on its own path: the serving node's cable is pulled, and the other node serves. Then the same happens to that node"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_HOSTS=10.78.0.98
LAB_BRIDGE=yes
LAB_TIE=lowest
LAB_QARB="workload: auto"

has_address() { lab_in "$1" ip addr | grep -q -F " $2/"; }

# Pacemaker runs an address beside the service on node1: add_address IP LENGTH CARD
add_address()
{
	local id=ip-$3
	lab_configure_live node1 "<resources><primitive id='$id' class='ocf' provider='heartbeat' type='IPaddr2'>
		<instance_attributes id='$id-p'><nvpair id='$id-ip' name='ip' value='$1'/>
		<nvpair id='$id-mask' name='cidr_netmask' value='$2'/><nvpair id='$id-nic' name='nic' value='$3'/>
		</instance_attributes></primitive></resources><constraints>
		<rsc_colocation id='$id-with' rsc='$id' with-rsc='service' score='INFINITY'/></constraints>"
	lab_require 30 "node1 has $1" has_address node1 "$1"
	# qarbd reads the saved CIB once a second.
	sleep 2
}

pull_cable()
{
	lab_stamp lab fault cut "$1" cable
	lab_switch ip link set "p$(lab_id_of "$1")" down
}

is_predicted() { lab_in "$1" "$LAB_QARBCTL" health | grep -q "network split ($1 wins)"; }
won_by_fitness() { lab_in "$1" "$LAB_QARBCTL" why | grep -q fitness; }

scenario()
{
	scene_both_vote
	scene_bridges
	add_address 10.77.0.200 24 eth0
	lab_require 30 "node1 would win a plain split" is_predicted node1
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service "stop:node1?" start:node2 "stop:node2?" start:node1
	# Somebody has the wrong cable first.
	lab_switch sh -c 'ip link set p2 down; sleep 0.3; ip link set p2 up'
	sleep 4
	pull_cable node1
	lab_demand 40 fenced "node1, which no client can reach, is fenced" lab_was_fenced node1
	lab_demand 30 service "node2 serves" lab_service_runs node2
	lab_demand 5 reported "why names the reason" won_by_fitness node2

	scene_returns node1 node2
	lab_require 30 "node2 would win a plain split" is_predicted node2
	lab_expect unsteady node2
	lab_expect steady node1
	lab_expect fenced node2
	pull_cable node2
	lab_demand 40 fenced "node2, which no client can reach, is fenced" lab_was_fenced node2
	lab_demand 30 service "node1 serves" lab_service_runs node1
	lab_demand 5 reported "why names the reason" won_by_fitness node1
	lab_expect voting node1
}
