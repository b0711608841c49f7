# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One of three nodes dies while the storage pauses for 18 s: the others keep quorum and service"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DISK=faulty

scenario()
{
	local n since
	scene_all_may_wait
	# The vote ends before the ring, so votequorum counts too few while it waits.
	since=$(lab_now_ns)
	lab_expect fenced node3
	for n in node1 node2; do
		lab_disk_stall "$n"
	done
	sleep 6
	lab_power_off node3
	sleep 12
	for n in node1 node2; do
		lab_disk_repair "$n"
	done
	lab_require 40 "node3 is fenced" lab_was_fenced node3
	scene_quorum_stayed node1 "$since"
	scene_quorum_stayed node2 "$since"
	lab_expect voting node1 node2
}
