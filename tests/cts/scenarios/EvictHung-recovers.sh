# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The serving node recovers from a hang while a slow fence device wrongly succeeds: its Pacemaker ends and stops nothing, so the poison reboots the node"
lab_evicting_pair
LAB_REBOOTS=yes
LAB_DC=node2

set_device() { lab_in node2 crm_resource --resource fence-node1 --set-parameter "$1" --parameter-value "$2" >/dev/null; }

scenario()
{
	scene_bridges
	set_device pcmk_reboot_action monitor
	set_device pcmk_delay_base 15s
	lab_in node2 crm_resource --wait --timeout 30s
	lab_expect steady node2
	lab_pacemaker_signal node1 STOP
	lab_require $((LAB_HANG_SECONDS + 15)) "the fencer is asked for node1" lab_was_requested node1
	lab_pacemaker_signal node1 CONT
	lab_require 10 "node2 sees no hang" lab_sees_no_hang node2
	lab_require 40 "the fencing succeeds" lab_bridge_said node2 "request [0-9]+: fenced"
	lab_demand 5 reset "node1 ends itself" lab_ended_by_itself node1
	lab_require 40 "node2 serves" lab_service_runs node2
}

# The service can start just before the poison acts.
scenario_audit() { scene_audit_except 'service|twice'; }
