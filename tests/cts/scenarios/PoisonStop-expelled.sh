# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="on_poison: stop: a hung node loses its corosync, its fencing wrongly succeeds, and it wakes up: it reboots, because nothing would stop its service"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_EVICT_AFTER=10000
LAB_QARB="on_poison: stop"

scenario_audit() { scene_audit_except 'service|twice'; }

scenario()
{
	scene_bridges
	lab_in node2 crm_resource --resource fence-node1 --set-parameter pcmk_reboot_action --parameter-value monitor >/dev/null
	lab_in node2 crm_resource --wait --timeout 30s
	lab_expect steady node2
	lab_hang node1
	lab_require 60 "node2 serves" lab_service_runs node2
	lab_pacemaker_signal node1 CONT
	lab_daemon_signal node1 CONT || : # the node may end before this returns
	lab_demand 20 reset "node1 ends itself" lab_ended_by_itself node1
}
