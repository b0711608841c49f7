# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The bridge does not find cibadmin to mark a lost node: it logs that reason"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	lab_bridge_stop node2
	lab_pacemaker_stop node2
	lab_bg node2 bridge.out env PATH=/nonexistent "$LAB_FENCE_BRIDGE" -f
	lab_require 20 "the bridge watches the ring" lab_in node2 pgrep -x qarb-joinwatch
	lab_power_off node1
	lab_demand 30 reported "the bridge logs the reason" lab_bridge_said node2 'cibadmin failed: No such file'
}
