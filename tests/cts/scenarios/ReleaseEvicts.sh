# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Beside a node of the previous release, both keep the vote and nobody is evicted, until Pacemaker hangs on that node. It returns with that release: a pause of either node does nothing, and it evicts its peer for a hang"
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=witness
LAB_EARLIER=$LAB_PREVIOUS_RELEASE

scenario_prepare() { lab_earlier_build; }
scenario_boot() { lab_install node1 earlier; }

scenario()
{
	scene_bridges
	lab_pacemaker_signal node2 STOP
	sleep 30
	lab_pacemaker_signal node2 CONT
	scene_nobody_evicted 50
	scene_health ': HEALTHY' node1 node2
	scene_hung_replaced lab_pacemaker_signal node1 STOP
	lab_require 60 "node1 has power again" lab_has_power node1
	lab_install node1 earlier
	scene_returns node1 node2
	scene_harmless node1 5 scene_pacemaker_pauses node1 node2
	scene_harmless node2 5 scene_pacemaker_pauses node2 node1
	lab_expect unsteady node2
	lab_expect steady node1
	lab_expect fenced node2
	lab_expect service start:node1
	lab_pacemaker_signal node2 STOP
	lab_demand $((LAB_HANG_SECONDS + 30)) fenced "node2 is fenced" lab_was_fenced node2
	lab_demand 40 late "node1 serves" lab_service_runs node1
	scene_returns node2 node1
}
