# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="3 nodes, the DC's disk is too slow for a lease and an idle node dies: the service goes on"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DISK=faulty
LAB_BRIDGE=yes
LAB_DC=node2

scenario()
{
	scene_all_may_wait
	scene_bridges
	lab_disk_slow node2 300
	sleep 4
	lab_expect fenced node3
	lab_power_off node3
	lab_require 60 "node3 is fenced" lab_was_fenced node3
	lab_expect voting node1 node2
}
