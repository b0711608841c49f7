# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from everything while Pacemaker starts on its peer, with a short dc-deadtime: it is fenced first"
scene_fenced_pair witness

scenario()
{
	scene_all_may_wait
	scene_fenced_in_join 2s node2
}
