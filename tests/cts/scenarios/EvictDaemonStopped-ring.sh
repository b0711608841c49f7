# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Only qarbd hangs on the serving node, and holds up a new ring, in which no ping arrives: the node is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=3
LAB_DC=node2
LAB_EVICT_AFTER=10000

scenario()
{
	scene_bridges
	lab_require 20 "corosync on node1 would wait long for qarbd" scene_has_long_wait node1
	lab_expect fenced node3
	lab_stamp node1 fault voter-dead
	lab_daemon_signal node1 STOP
	lab_power_off node3
	lab_require 90 "node3 is fenced" lab_was_fenced node3
	scene_spared 90 node2 "Pacemaker has not lost the node"
}
