# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node hangs while the other is in standby: it is evicted only when the standby ends"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000

scenario()
{
	scene_bridges
	lab_in node2 crm_standby --node node2 --update on
	lab_require 10 "the bridge on node2 reports the standby" lab_bridge_said node2 standby
	lab_expect steady node2
	lab_hang node1
	scene_hang_spared node2 node1 "could not run on another node"
	lab_service_runs node1 || lab_blame service "node1 does not serve any more"
	lab_expect fenced node1
	lab_expect service start:node2
	lab_stamp node1 fault standby-ends
	lab_in node2 crm_standby --node node2 --delete >/dev/null
	lab_demand 25 asked "the fencer is asked for node1" lab_was_requested node1
	lab_require 30 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
