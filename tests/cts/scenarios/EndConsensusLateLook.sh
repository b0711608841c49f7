# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, the first survivor of a death notices a second late that totem waits: it still ends the wait at once"
scene_patient_times
LAB_TOKEN=3000
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=4

scenario()
{
	local lost='forming new configuration' count
	scene_patient_start
	lab_expect steady node1 node2 node3
	count=$(lab_corosync_lines node1 "$lost")
	lab_fault_signal node1 STOP qarbd-service
	lab_power_off node4
	lab_corosync_await node1 "$lost" "$count"
	sleep 1
	lab_fault_signal node1 CONT qarbd-service
	lab_demand 15 fast "nodes 1,2,3 are alone and have the vote" scene_group_serves 1,2,3
	lab_demand 5 fast "node1 has taken node4 for dead" scene_logged node1 "have certainly stopped voting"
	lab_expect voting node1 node2 node3
}
