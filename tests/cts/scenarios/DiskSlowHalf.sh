# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="4 nodes with ffsplit, the DC's disk is too slow for a lease: the other half wins a split"
LAB_DEVICE=qarb
LAB_NODES=4
LAB_ALGORITHM=ffsplit
LAB_DEVICE_VOTES=1
LAB_DISK=faulty
LAB_BRIDGE=yes
LAB_DC=node2
LAB_SERVICE_NEXT=node3

scenario()
{
	scene_bridges
	lab_disk_slow node2 300
	sleep 6
	lab_expect fenced node1 node2
	lab_expect service stop:node1? start:node3
	lab_split 1,2 3,4
	lab_require 60 "node1 is fenced" lab_was_fenced node1
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	lab_require 40 "node3 serves" lab_service_runs node3
	lab_expect voting node3 node4
}
