# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Two of three nodes are up, and qarbd hangs on the DC, which loses quorum and stops the service: it is evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=22500
LAB_NODES=3
LAB_DC=node1

scenario()
{
	scene_bridges
	scene_two_of_three
	lab_expect fenced node1
	lab_expect service stop:node1? start:node2
	lab_stamp node1 fault voter-dead
	lab_daemon_signal node1 STOP
	lab_demand 90 asked "the fencer is asked for node1" lab_was_requested node1
	scene_serves_within 90000 node2 "node1 (service stop|power off)"
}
