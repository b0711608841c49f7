# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="With the default times, the disk path of the serving node pauses for 35 s, and later fails for 35 s: nobody is evicted. A path that stays dead is evicted after a minute"
SCENARIO_SECONDS=420
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty

scenario()
{
	local fault
	scene_bridges
	for fault in lab_disk_stall lab_disk_fail; do
		"$fault" node1
		! lab_wait 35 lab_was_requested node1 || lab_blame asked "the fencer was asked for node1"
		lab_disk_repair node1
		lab_require 20 "node1 has the vote again" lab_votes node1
		sleep 5
	done
	scene_disk_lost
	scene_evicted node1
	lab_require 40 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
