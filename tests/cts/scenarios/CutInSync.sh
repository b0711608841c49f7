# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cable is cut while corosync synchronises a ring: the winner keeps its quorum"
LAB_DEVICE=qarb
LAB_SLOW_NODE=node2

scenario()
{
	local rings since
	scene_all_may_wait
	lab_expect fenced node2
	lab_expect steady node1
	lab_cable_slow 100 100
	rings=$(lab_corosync_lines node1 'A new membership')
	lab_in node1 corosync-cmapctl -s runtime.force_gather str yes
	lab_corosync_await node1 'A new membership' "$rings"
	since=$(lab_now_ns)
	lab_cut node1 node2
	lab_require 30 "node1 has quorum in its own ring" lab_ring_is_quorate node1 "$since" 1
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	lab_expect voting node1
}
