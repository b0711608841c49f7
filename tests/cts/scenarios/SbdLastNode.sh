# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With fence_sbd, the last node loses its network and the disk of sbd: it gives up quorum, so sbd resets it"
LAB_BRIDGE=yes
LAB_QARB=$'workload: auto\ncold_start: last'
lab_as_set_up
lab_sbd_with_disk

scenario()
{
	scene_bridges
	lab_shut_down node2
	lab_require 20 "node1 is the last node" lab_has_quorum_alone node1
	sleep 10
	lab_expect service 'stop:node1?'
	lab_isolate node1
	lab_disk_fail node1@sbd
	# The lease of 42 s, and then the watchdog timeout.
	lab_demand 70 reset "sbd resets node1" lab_ended_by_itself node1
}
