# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last of three nodes keeps quorum by its lease while its qarbd is killed and paused"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_QARB="cold_start: last"

scenario()
{
	scene_all_may_wait
	lab_shut_down node3
	lab_shut_down node2
	lab_require 30 "node1 has quorum alone" lab_has_quorum_alone node1
	scene_last_is_killed node1
	scene_last_pauses node1
	lab_expect voting node1
}
