# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node loses the quorum disk while its service is banned from the other node: it is evicted only when the ban is cleared"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_EVICT_AFTER=10000

scenario()
{
	scene_second_service
	lab_in node2 crm_resource --ban --resource service --node node2 >/dev/null
	scene_without_successor 'a move or ban keeps service'
	lab_expect fenced node1
	lab_expect service start:node2
	lab_stamp node1 fault ban-ends
	lab_in node2 crm_resource --clear --resource service >/dev/null
	lab_demand 20 asked "the fencer is asked for node1" lab_was_requested node1
	lab_require 40 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
