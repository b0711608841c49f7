# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One of two survivors restarts qarbd, and the new one cannot start: that node is not fenced"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_EVICT_AFTER=22500
LAB_DC=node1

scenario()
{
	scene_two_of_three
	lab_require 20 "node2 has a grace" scene_has_grace node2
	lab_announce_restart node2
	lab_fault_signal node2 TERM qarbd
	scene_spared 100 node1 "Pacemaker has not lost the node"
}
