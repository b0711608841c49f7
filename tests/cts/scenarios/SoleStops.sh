# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness dies, and the last node stops its cluster: qarbd soon gives up on the witness"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	scene_peer_shuts_down node1 node2
	lab_require 20 "node1 has a grace" scene_has_grace node1
	lab_power_off witness
	lab_expect service stop:node1
	lab_pacemaker_stop node1
	lab_signal node1 TERM qarbd
	lab_demand 10 wait "qarbd ends" lab_not_running node1 qarbd
}
