# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=DiskSlowDc.sh
. "$LAB_TOP/tests/cts/scenarios/DiskSlowDc.sh"
SCENARIO_TEXT="3 nodes, the DC's disk is too slow for any lease and an idle node dies: the service goes on"
SCENARIO_KNOWN_FAULT="impaired-member service"

scenario()
{
	scene_bridges
	lab_disk_slow node2 1500
	sleep 4
	lab_expect fenced node3
	lab_power_off node3
	lab_wait 60 scene_service_stopped node1 || true
	lab_disk_repair node2
	lab_require 60 "node3 is fenced" lab_was_fenced node3
	lab_require 40 "node1 serves" lab_service_runs node1
	lab_expect voting node1 node2
}
