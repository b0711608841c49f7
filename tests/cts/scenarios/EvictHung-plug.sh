# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on the serving node, and its fencing wrongly succeeds: its qarbd gets a poison, and reboots the node"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_DC=node2

# The services can start before the poison has acted, and Pacemaker may fence the node again.
scenario_audit() { scene_audit_except 'service|twice'; }

scenario()
{
	scene_bridges
	lab_in node2 crm_resource --resource fence-node1 --set-parameter pcmk_reboot_action --parameter-value monitor >/dev/null
	lab_in node2 crm_resource --wait --timeout 30s
	lab_expect steady node2
	lab_pacemaker_signal node1 STOP
	lab_require $((LAB_HANG_SECONDS + 10)) "the fencing succeeds" lab_bridge_said node2 "request [0-9]+: fenced"
	lab_demand 5 reset "node1 ends itself" lab_ended_by_itself node1
	lab_require 40 "node2 serves" lab_service_runs node2
}
