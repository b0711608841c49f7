# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off while Pacemaker starts on its peer, and its fencing fails: the peer starts nothing"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	scene_before_join 2s node2
	lab_bmc_fail node1
	lab_expect service stop:node1
	scene_cut_in_join node1 node2
	lab_require 30 "node2 has quorum" lab_has_quorum_alone node2
	lab_require 60 "node1 has stopped the service" scene_service_stopped node1
}
