# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node dies while the qnetd is away: health counts down, and the idle node keeps quorum although its qarbd is restarted"
lab_qnetd_pair
LAB_SERVICE_NODE=node2

scenario()
{
	scene_both_vote
	scene_bridges
	lab_expect service start:node1
	lab_expect steady node1
	lab_isolate qnetd
	lab_power_off node2
	sleep 8
	scene_health 'next: corosync and Pacemaker wait for the arbiter.* and quorum in' node1
	lab_device_restart node1
	sleep 1
	lab_heal
	lab_require 30 "node1 has quorum alone" lab_has_quorum_alone node1
	lab_expect fenced node2
	lab_require 30 "node2 is fenced" lab_was_fenced node2
	lab_require 30 "node1 serves" lab_service_runs node1
}
