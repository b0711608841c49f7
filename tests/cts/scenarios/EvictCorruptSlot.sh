# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="qarbd restarts on the serving node and finds its slot corrupt: the node is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_stamp node1 fault voter-dead
	lab_daemon_signal node1 KILL
	sleep 1
	# Both copies of the first slot follow the two of the header.
	dd if=/dev/urandom of="$(<"$LAB_DIR/disk/node1.dev")" bs=4096 count=2 seek=2 oflag=direct conv=notrunc,fsync status=none
	LAB_BRIDGE=no lab_device_start node1
	scene_nobody_evicted 5
	lab_demand 10 reported "node1 has found the corruption" scene_logged node1 own-slot-unreadable
}
