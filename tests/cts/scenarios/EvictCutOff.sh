# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A member loses only its witness and still answers: it keeps its service, and is evicted only when it hangs"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=witness
LAB_EVICT_AFTER=10000

scenario()
{
	scene_bridges
	lab_expect steady node2
	lab_cut node1 witness
	lab_require 40 "node1 has lost the vote" lab_votes_not node1
	scene_nobody_evicted 4
	lab_service_runs node1 || lab_blame service "node1 does not serve any more"
	lab_expect fenced node1
	lab_expect service start:node2
	lab_hang node1
	lab_demand "$LAB_HANG_SECONDS" asked "the fencer is asked for node1" lab_was_requested node1
	lab_require 40 "node2 serves" lab_service_runs node2
	scene_asked_once node1
	lab_expect voting node2
}
