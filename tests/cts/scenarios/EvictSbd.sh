# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With fence_sbd, the serving node loses the quorum disk and the disk of sbd: it is not evicted, and goes on serving"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=22500
LAB_DISK=faulty
lab_sbd_with_disk

scenario()
{
	scene_bridges
	lab_disk_fail node1@sbd
	lab_disk_fail node1
	scene_left_running
}
