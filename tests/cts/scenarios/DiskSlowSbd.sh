# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With sbd, the times have followed a slow disk, and the serving node is cut off from everything: it is reset before its peer serves"
LAB_DEVICE=qarb
LAB_DISK=faulty
LAB_REBOOTS=yes
LAB_SBD_SECONDS=15
lab_sbd_only

scenario()
{
	scene_both_vote
	scene_times_follow_disk node1 node2
	lab_expect service 'stop:node1?' start:node2
	lab_disk_fail node1
	lab_isolate node1
	lab_disk_repair node2
	lab_demand 35 reset "sbd resets node1" lab_ended_by_itself node1
	lab_require 90 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
