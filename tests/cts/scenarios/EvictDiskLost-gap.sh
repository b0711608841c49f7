# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The disk path of the serving node fails: the service is away for at most 15 s"
SCENARIO_ALONE=yes # a busy machine delays the fence agent
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_EVICT_AFTER=10000

scenario()
{
	scene_bridges
	scene_disk_lost
	scene_serves_within 15000 node2 "node1 power off"
}
