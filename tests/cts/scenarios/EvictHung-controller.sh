# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Only the controller of the DC stands still, as a busy one does: pacemakerd replaces it before the bridge would evict its node"
lab_evicting_pair
LAB_DC=node1

# Pacemaker decides by itself whether to fence a node whose controller it has killed.
scenario_audit() { scene_audit_except 'service|fenced'; }

scenario()
{
	scene_bridges
	lab_expect steady node2
	lab_fault_signal node1 STOP pacemaker-controld
	lab_demand 30 reported "node2 sees the hang" eval '! lab_sees_no_hang node2'
	! lab_wait "$LAB_HANG_SECONDS" lab_was_requested node1 || lab_blame asked "the bridge has asked for node1"
}
