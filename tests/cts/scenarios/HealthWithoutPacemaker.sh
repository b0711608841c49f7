# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A fenced node returns with corosync but without Pacemaker: health advises starting Pacemaker, and reports no hang"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=3 # a pair would be UNPROTECTED, and health would not ask Pacemaker

scenario()
{
	scene_bridges
	lab_expect fenced node2
	lab_power_off node2
	scene_is_rebooted node2
	lab_corosync_start node2
	lab_device_start node2
	lab_require 30 "node2 is pending" lab_in node1 sh -c 'crm_mon -1 | grep -q "node2: pending"'
	# health pings no controller until it sees that all members vote.
	scene_health 'node2 yes yes' node1
	scene_health 'problem: node2 cannot run resources.*systemctl start pacemaker' node1
	[[ $LAB_HEALTH != *"does not answer"* ]] || lab_blame reported "health reports a hang"
}
