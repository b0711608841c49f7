# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The system disk of the idle node stalls, but its log does not block. Meanwhile the serving node hangs, and later loses the quorum disk: it is evicted only when that system disk works again"
SCENARIO_SECONDS=420
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_EVICT_AFTER=15000

# Only the CIB is on that disk. So the controller answers, as it does if its log goes to the page cache.
scenario_boot() { lab_system_disk node2 /var/lib/pacemaker; }

scenario()
{
	scene_bridges
	lab_system_stall node2 95
	lab_pacemaker_signal node1 STOP
	! lab_wait 90 lab_was_requested node1 || lab_blame asked "node2 evicts for a hang"
	scene_hang_ends node2 node1
	sleep 10

	lab_system_stall node2 40
	scene_disk_lost
	! lab_wait 35 lab_was_requested node1 || lab_blame asked "node2 evicts for a lost disk"
	lab_eviction_held node2 "has not answered" || lab_blame reported "node2 names no reason"
	lab_demand 60 late "node2 serves" lab_service_runs node2
	scene_asked_once node1
}
