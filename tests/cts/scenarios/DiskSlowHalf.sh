# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="4 nodes with ffsplit, the DC's disk is too slow for a lease: its partner serves on after a split"
LAB_DEVICE=qarb
LAB_NODES=4
LAB_ALGORITHM=ffsplit
LAB_DEVICE_VOTES=1
LAB_DISK=faulty
LAB_BRIDGE=yes
LAB_QARB=workload:auto
LAB_DC=node2

# split_beside_slow_node MS
split_beside_slow_node()
{
	scene_all_may_wait
	scene_bridges
	lab_disk_slow node2 "$1"
	sleep 6
	lab_expect fenced node3 node4
	lab_split 1,2 3,4
}

half_is_fenced() { lab_was_fenced "$1" && lab_was_fenced "$2"; }

scenario()
{
	split_beside_slow_node 300
	lab_require 90 "the idle half is fenced" half_is_fenced node3 node4
	lab_expect voting node1 node2
}
