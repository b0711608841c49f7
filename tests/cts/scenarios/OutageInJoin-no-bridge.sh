# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off while Pacemaker starts on a peer without a fence bridge: the service does not run twice"
SCENARIO_KNOWN_FAULT="cut-in-join twice"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	lab_bridge_stop node2
	scene_unfenced_in_join
}
