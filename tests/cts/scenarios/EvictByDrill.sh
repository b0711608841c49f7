# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The fault of qarbctl drill hang gets its node evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000
LAB_DC=node1

scenario()
{
	scene_bridges
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect mayexpel node1
	lab_expect service start:node2
	lab_stamp node1 fault drill
	lab_bg node1 drill.log "$LAB_QARBCTL" drill --yes --cause=60 hang
	lab_demand 25 asked "the fencer is asked for node1" lab_was_requested node1
	lab_require 40 "node2 serves" lab_service_runs node2
}
