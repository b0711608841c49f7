# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from everything while Pacemaker starts on its peer: the service does not run twice"
SCENARIO_KNOWN_FAULT="cut-in-join twice"
scene_tenure_pair witness

sees_node1() { lab_in node2 crm_node --list | grep -q 'node1 member'; }

scenario()
{
	scene_pair_is_ready
	lab_in node2 crm_attribute --name dc-deadtime --update 15s
	lab_require 20 "node2 has saved that" lab_in node2 grep -q 'dc-deadtime.*15s' /var/lib/pacemaker/cib/cib.xml
	lab_pacemaker_stop node2
	# Keep node2 from joining, so that the cut need not hit the right second.
	lab_signal node1 STOP pacemaker-contr
	lab_pacemaker_start node2
	lab_require 20 "node2 knows node1 as a member" sees_node1
	lab_expect service start:node2
	lab_isolate node1
	lab_signal node1 CONT pacemaker-contr
	lab_require 90 "node2 serves" lab_service_runs node2
}
