# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Pacemaker and qarbd are stopped in maintenance mode: the node whose service goes on makes no pledge, and outlives its peer"
scene_tenure_pair witness

scenario()
{
	scene_pair_is_ready
	lab_demand 20 weight "node1's slot counts the service" lab_slot_weighs node2 node1 1
	lab_in node1 crm_attribute --name maintenance-mode --update true
	lab_signal node1 TERM pacemakerd
	lab_require 30 "Pacemaker on node1 ends" lab_not_running node1 pacemakerd
	lab_expect unsteady node1 node2
	lab_fault_signal node1 TERM qarbd
	lab_require 20 "qarbd on node1 ends" lab_not_running node1 qarbd
	lab_lacks_pledge node1 || lab_blame pledge "node1 has pledged, although its service runs"
	lab_power_off node2
	LAB_BRIDGE=no lab_device_start node1
	lab_demand 90 voting "node1 has the vote alone" scene_alone_with_vote node1
}
