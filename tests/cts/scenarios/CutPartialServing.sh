# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A partial cut of 3 nodes leaves out the node that serves: its service goes on during the loop of rings, and after the repair"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_QARB=workload:off
LAB_NODES=3
LAB_SLOW_NODE=node3

# No ring ends its synchronisation, so the old quorum stays.
scenario_audit() { scene_audit_except waiting; }

scenario()
{
	scene_bridges
	scene_serves_through_loop
}
