# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A partial cut of 3 nodes leaves out the node that serves: its service goes on for as long as the others have no ring"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_QARB=workload:off

# Totem chooses whether a pair gets its ring through. That is a split like any other, with fencing and a failover.
scenario_audit() { scene_audit_except 'waiting|fenced|service'; }

others_have_a_ring() { scene_logged_since node3 "$1" 'vote-awaits-decision .*\(ring [23]\.'; }
service_has_ended() { ! lab_service_runs node1 || scene_is_out node1; }

scenario()
{
	local line
	scene_bridges
	line=$(scene_log_length node3)
	lab_cut node1 node2
	# This outlasts the long wait of the first ring.
	if lab_wait 45 service_has_ended; then
		others_have_a_ring "$line" || lab_blame voting "node1 has given up its service for nothing"
		lab_demand 60 voting "node1 is fenced" lab_was_fenced node1
	fi
}
