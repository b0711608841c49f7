# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness is dead, and the idle node is rebooted: its pledge gives the other node quorum alone, and ends when it is back"
scene_tenure_pair witness

scenario()
{
	scene_pair_is_ready
	lab_expect steady node1
	lab_power_off witness
	scene_tenure_by_pledge node1 node2
	lab_power_on node2
	lab_has_pledge node2 || lab_blame pledge "node2 has no pledge after its boot"
	scene_rejoins node2 node1
}
