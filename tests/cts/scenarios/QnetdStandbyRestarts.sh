# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The primary dies while qarbd and the bridge of the standby are stopped for an upgrade: after their start, the standby is promoted"
lab_qnetd_pair

scenario_audit() { scene_audit_except 'service|steady|voting'; }

scenario()
{
	scene_bridges
	scene_primary_on_node1
	# qarbd reads the roles from the saved CIB.
	sleep 5
	lab_release_stop node2
	lab_expect fenced node1
	lab_power_off node1
	lab_device_start node2
	lab_demand 60 late "node2 is promoted" lab_is_promoted node2
}
