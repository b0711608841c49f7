# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node stops cleanly before Pacemaker has joined on its peer: it is not fenced"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	lab_expect service stop:node1 start:node2
	scene_before_join 20s node2 node1
	lab_pacemaker_start node1
	lab_pacemaker_start node2
	lab_require 30 "node1 knows node2 as a member" lab_pacemaker_sees node1 node2
	lab_require 30 "node2 knows node1 as a member" lab_pacemaker_sees node2 node1
	lab_cluster_stop node1
	lab_require 90 "node2 serves" lab_service_runs node2
}
