# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The standby is cut off while its Pacemaker starts, and returns: its mark does the serving node no harm"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	scene_before_join 2s node2
	# node1 must not fence the standby meanwhile.
	lab_bmc_fail node2
	lab_expect steady node1
	lab_expect service
	scene_cut_in_join node2 node2
	lab_require 60 "node2 marks node1" lab_bridge_said node2 'marked it for fencing'
	lab_heal
	lab_require 60 "both nodes have joined" lab_peers_online node1
	lab_require 20 "the mark is gone" lab_has_no_mark node1
}
