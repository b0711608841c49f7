# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One of three disks fails, and qarbd is stopped cleanly on a node with an armed watchdog: it is disarmed and does not fire"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_REBOOTS=yes
LAB_PRELOAD=$LAB_BIN/shim_watchdog.so
LAB_QARB=$'watchdog: /dev/watchdog-lab\nwatchdog_timeout_ms: 5000'
LAB_ARBITERS=disk,disk,disk
LAB_DISK=faulty
LAB_END_BY=TERM

scenario()
{
	scene_both_vote
	lab_require 20 "the watchdog of node1 is armed" lab_watchdog_armed node2 node1
	lab_disk_fail node1@disk2
	lab_disk_fail node2@disk2
	sleep 3
	scene_stop_watched true
	lab_expect voting node2
}
