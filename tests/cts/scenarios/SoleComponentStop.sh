# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process of qarbd is stopped on a sole survivor without a long lease: it loses quorum only while the vote needs that process"
LAB_DEVICE=qarb
LAB_QARB=outage_ms:0

scenario()
{
	local name
	scene_sole
	lab_expect casting node1
	scene_stop node1 qarbd 5
	scene_stop node1 qarbd-service 5
	sleep 1
	lab_expect maycease node1
	lab_expect unsteady node1
	for name in qarbd-{decider,voter,disk0}; do
		lab_expect service stop:node1 start:node1
		lab_fault_signal node1 STOP "$name"
		lab_require 20 "node1 loses quorum without $name" lab_not_quorate node1
		lab_require 20 "the service stops" scene_service_stopped node1
		lab_fault_signal node1 CONT "$name"
		lab_require 20 "node1 is quorate again" lab_is_quorate node1
		lab_require 40 "the service runs again" lab_service_runs node1
	done
	lab_expect voting node1
}
