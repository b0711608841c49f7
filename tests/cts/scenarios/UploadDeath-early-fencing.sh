# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="An upload fills the line of a pair with fencing, and the idle node dies at once: the other one keeps quorum"
lab_as_set_up

scenario()
{
	scene_all_may_wait
	lab_expect steady node1
	lab_expect fenced node2
	scene_upload 0.5
	scene_goes_on node1 60 lab_power_off node2
	lab_require 30 "node2 is fenced" lab_was_fenced node2
}
