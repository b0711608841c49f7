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
	scene_nobody_evicted 4
	lab_service_runs node1 || lab_blame service "node1 does not serve any more"
	lab_answers node2 0 'node 1 \(node1\) is dead on the disks, but is not evicted: no other node could' \
		"$LAB_QARBCTL" why
	lab_answers node2 0 'node1 is not fenced while no other node can run resources' "$LAB_QARBCTL" health
	lab_expect fenced node1
	lab_expect service start:node2
	lab_stamp node1 fault standby-ends
	lab_in node2 crm_standby --node node2 --delete >/dev/null
	lab_demand 10 asked "the fencer is asked for node1" lab_was_requested node1
	lab_require 30 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
