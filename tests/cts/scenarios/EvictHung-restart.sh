# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node hangs, and then the decider and the fence bridge of its peer restart: it is still evicted once, and replaced"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000
LAB_DC=node2

scenario()
{
	scene_bridges
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	lab_hang node1
	sleep 2 # so that the new decider gets no last block or hello
	scene_kill node2 qarbd-decider
	lab_bridge_stop node2
	lab_bridge_start node2
	lab_demand "$LAB_HANG_SECONDS" fenced "the fencer is asked for node1" lab_was_requested node1
	lab_require 70 "node2 serves" lab_service_runs node2
	scene_asked_once node1
	lab_expect voting node2
}
