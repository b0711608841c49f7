# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="4 nodes with ffsplit, an idle one loses its disk and two others die: the half goes on serving, and keeps that member"
LAB_DEVICE=qarb
LAB_NODES=4
LAB_ALGORITHM=ffsplit
LAB_DEVICE_VOTES=1
LAB_DISK=faulty
LAB_BRIDGE=yes
LAB_DC=node1
LAB_EVICT_AFTER=30000

scenario()
{
	scene_bridges
	lab_expect steady node1
	lab_disk_fail node2
	sleep 8 # so that node2 knows that the others still have the disk, and does not let corosync wait
	lab_expect fenced node3 node4
	lab_power_off_all node3 node4
	scene_spared 60 node1 "the other members would lose quorum"
	lab_require 40 "node3 is fenced" lab_was_fenced node3
	lab_require 40 "node4 is fenced" lab_was_fenced node4
	lab_expect voting node1
}
