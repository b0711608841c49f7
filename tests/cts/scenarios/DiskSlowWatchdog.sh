# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The times have followed a slow disk, and a node loses that disk: fence_qarb succeeds only after its watchdog has fired"
LAB_DEVICE=qarb
LAB_DISK=faulty
LAB_AGENT=qarb
LAB_REBOOTS=yes
LAB_PRELOAD=$LAB_BIN/shim_watchdog.so
LAB_QARB=$'watchdog: /dev/watchdog-lab\nwatchdog_timeout_ms: 5000'

lose_slow_disk()
{
	scene_times_follow_disk node1
	lab_disk_fail node1
}

scenario()
{
	scene_agent_fences lose_slow_disk
}
