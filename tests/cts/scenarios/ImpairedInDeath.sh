# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One of three nodes dies, and another one loses its disk at that moment: the third fences the dead node within 25 s"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DC=node1
LAB_DISK=faulty

scenario()
{
	scene_all_may_wait
	sleep 2
	lab_expect fenced node3
	lab_power_off node3
	lab_disk_fail node2
	lab_wait 25 lab_was_fenced node3 || :
}
