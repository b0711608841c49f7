# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A tool writes two_node beside the device: qarbd switches it off in corosync, and health names the file"
LAB_DEVICE=qarb

two_node_is_off() { [[ $(lab_in "$1" corosync-cmapctl -g quorum.two_node 2>&1) == *"= 0" ]]; }

scenario()
{
	local n
	scene_both_vote
	lab_expect steady node1 node2
	LAB_QUORUM="    two_node: 1"
	lab_reload two_node
	for n in node1 node2; do
		lab_require 20 "two_node is off on $n" two_node_is_off "$n"
	done
	scene_health "two_node" node1

	# sbd misses that a reload deletes the key, so its node gets the value again.
	lab_in node1 touch /run/sbd.pid
	LAB_QUORUM=
	lab_reload "no two_node"
	lab_require 20 "the reload has deleted the key" eval '! two_node_is_off node2'
	lab_require 20 "sbd is shown that two_node is off" two_node_is_off node1
	lab_expect voting node1 node2
}
