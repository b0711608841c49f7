# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="With a qnetd, the system disk of the serving node stalls, and its fencing wrongly succeeds: its qarbd gets a poison, and reboots the node"
lab_evicting_pair
LAB_REBOOTS=yes
LAB_DC=node2

scenario_boot() { lab_system_disk node1; }

scenario()
{
	scene_bridges
	lab_in node2 crm_resource --resource fence-node1 --set-parameter pcmk_reboot_action --parameter-value monitor >/dev/null
	lab_in node2 crm_resource --wait --timeout 30s
	lab_expect steady node2
	lab_system_stall node1 200
	lab_require $((LAB_HANG_SECONDS + 10)) "the fencing succeeds" lab_bridge_said node2 "request [0-9]+: fenced"
	lab_demand 5 reset "node1 ends itself" lab_ended_by_itself node1
	lab_require 40 "node2 serves" lab_service_runs node2
}

# The service can start just before the poison acts.
scenario_audit() { scene_audit_except 'service|twice'; }
