# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from everything: the other node fences it, serves, and gets tenure"
scene_tenure_pair witness

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	since=$(lab_now_ns)
	lab_isolate node1
	scene_takes_over node2 "$since" 20 "the cut"
	scene_has_tenure node2
}
