# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The array under both system disks pauses for 100 s. The idle node blocks later, and goes on sooner: nobody is evicted"
lab_evicting_pair

scenario_boot()
{
	lab_system_disk node1
	lab_system_disk node2
}

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_expect service
	lab_system_stall node1 105
	sleep 55
	lab_system_stall node2 45
	! lab_wait 75 lab_was_requested node1 || lab_blame asked "the fencer was asked for node1"
	lab_sees_no_hang node2 || lab_blame reported "node2 still reports a hang"
}
