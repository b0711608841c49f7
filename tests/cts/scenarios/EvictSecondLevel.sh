# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="An eviction is refused while the second fencing level may leave the node running, but not with fence_kdump there"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_REBOOTS=yes # by the poison

# set_second_level AGENT true|false: the second word is whether Pacemaker then fences first.
set_second_level()
{
	lab_configure_live node2 "<resources><primitive id=\"second\" class=\"stonith\" type=\"$1\"/></resources>
		<fencing-topology>
		 <fencing-level id=\"level-1\" target=\"node1\" index=\"1\" devices=\"fence-node1\"/>
		 <fencing-level id=\"level-2\" target=\"node1\" index=\"2\" devices=\"second\"/>
		</fencing-topology>"
	scene_fences_first node2 "$2"
}

scenario()
{
	local agent
	scene_bridges
	for agent in fence_sbd fence_scsi fence_mpath; do
		set_second_level $agent false
		lab_answers node2 4 "fencing may leave the node running" "$LAB_QARBCTL" evict node1
		set_second_level fence_kdump true
	done
	lab_expect fenced node1
	lab_expect service start:node2
	lab_answers node2 0 "eviction ordered" "$LAB_QARBCTL" evict node1
	lab_require 90 "node2 serves" lab_service_runs node2
}
