# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on two of three nodes, one of which should watch the other: the third node evicts both, and serves"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=3
LAB_DC=node2

# The DC hangs, and does not record the first fencing. So its successor can repeat that.
scenario_audit() { scene_audit_except fenced; }

scenario()
{
	scene_bridges
	lab_expect service start:node3
	lab_pacemaker_signal node1 STOP
	lab_pacemaker_signal node2 STOP
	lab_demand $((2 * LAB_HANG_SECONDS)) late "node3 serves" lab_service_runs node3
	scene_asked_once node1 node2
	lab_expect voting node3
}
