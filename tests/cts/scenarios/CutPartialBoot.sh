# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node leaves a loop of rings, and health advises the repair. It starts again during the cut: the service stays, and it does not reboot again"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_SLOW_NODE=node3
LAB_SERVICE_NODE=node3

advises_the_repair() { [[ $(lab_in "$1" "$LAB_QARBCTL" health 2>&1 | tr -s ' \n' ' ') == *"first repair any fault of the cluster network"* ]]; }

scenario()
{
	local n
	scene_bridges
	lab_expect fenced node1
	scene_loop_without_node1
	lab_demand 90 fenced "node1 leaves" lab_ended_by_itself node1
	lab_cable_slow 0 0
	lab_demand 40 fenced "node1 is fenced" lab_was_fenced node1
	lab_require 30 "node1 has power again" lab_has_power node1
	for n in node2 node3; do
		lab_demand 20 reported "health on $n advises the repair" advises_the_repair "$n"
	done
	lab_cluster_start node1
	sleep 45
	lab_service_runs node3 || lab_blame service "node3 does not serve any more"
	scene_heal
}
