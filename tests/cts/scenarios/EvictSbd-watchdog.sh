# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With sbd and no disk for it, the serving node loses the quorum disk: it is not evicted, and goes on serving"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=22500
LAB_DISK=faulty
LAB_REBOOTS=yes
LAB_SBD_SECONDS=15
lab_sbd_only

scenario()
{
	scene_bridges
	lab_disk_fail node1
	scene_left_running
}
