# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=Unplugged.sh
. "$LAB_TOP/tests/cts/scenarios/Unplugged.sh"
SCENARIO_TEXT="A witness on its own path: twice, the switch of a pair reboots, and only the idle node's port is back before the split. The service stays"

# switch_reboots EXPECTATION TEST
switch_reboots()
{
	lab_require 30 "node1 would win a plain split" is_predicted node1
	lab_expect "$1" node2
	lab_stamp lab fault cut node1 cable
	lab_switch ip link set p1 down
	lab_switch ip link set p2 down
	sleep 2
	lab_switch ip link set p2 up
	lab_demand 40 fenced "the idle node2 is fenced" "$2" node2
	sleep 5
	lab_switch ip link set p1 up
}

scenario()
{
	scene_both_vote
	scene_bridges
	add_address 10.77.0.200 24 eth0
	lab_expect steady node1
	switch_reboots fenced lab_was_fenced
	scene_returns node2 node1
	switch_reboots fencedagain lab_was_fenced_again
	lab_expect voting node1
}
