# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The same with 3 nodes: a fence bridge of the first release evicts a node for a newer daemon, and on the way back a node loses power; the service never stops"
# The earlier release is built first.
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DISK=faulty
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000
LAB_EARLIER=d884a20

scenario_prepare() { lab_earlier_build; }

scenario_boot()
{
	local n
	for n in node1 node2 node3; do
		lab_install "$n" earlier
	done
}

# The bridges of node1 and node2 go on as they are. node3 is upgraded before it loses its disk, because the first
# release cannot report that loss.
upgrade_all()
{
	local n
	LAB_KEPT_BRIDGE=yes
	lab_upgrade node1
	lab_upgrade node2
	LAB_KEPT_BRIDGE=no
	lab_upgrade node3
	scene_all_vote
	# The others evict only a daemon whose heartbeats they have seen.
	sleep 3
	lab_expect fenced node3
	lab_disk_fail node3
	lab_require 30 "the fencer is asked for node3" lab_was_requested node3
	lab_require 30 "node3 is fenced" lab_was_fenced node3
	lab_require 40 "node1 and node2 go on without it" scene_group_serves 1,2
	lab_disk_repair node3
	lab_return node3 today
	for n in node1 node2; do
		lab_bridge_stop "$n"
		lab_bridge_start "$n"
	done
}

all_go_back()
{
	lab_prepare_way_back
	lab_go_back node1
	lab_expect fenced node2
	lab_power_off node2
	lab_require 30 "node2 is fenced" lab_was_fenced node2
	lab_require 40 "node1 and node3 go on without it" scene_group_serves 1,3
	lab_return node2 earlier
	scene_stayed node3
	lab_go_back node3
}

scenario()
{
	local since
	scene_bridges
	scene_all_vote
	lab_use_service
	scene_stays node1 node2
	lab_expect steady node1
	since=$(lab_now_ns)
	upgrade_all
	scene_stayed node1 node2
	scene_stays node3
	lab_expect steady node3
	all_go_back
	scene_stayed node1 node3
	scene_used "$since" "3 nodes were upgraded and went back"
	lab_expect voting node1 node2 node3
}
