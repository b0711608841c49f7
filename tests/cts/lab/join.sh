# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Scenes in which a node is lost while Pacemaker starts on another one. node1 serves.

lab_pacemaker_sees() { lab_in "$1" crm_node --list | grep -q "$2 member"; }

# node1 is cut off while Pacemaker starts on node2, which has the default dc-deadtime and does not fence it.
scene_cut_in_join()
{
	lab_in node1 crm_attribute --name dc-deadtime --delete >/dev/null
	lab_require 20 "node2 has saved that" lab_in node2 sh -c '! grep -q dc-deadtime /var/lib/pacemaker/cib/cib.xml'
	lab_pacemaker_stop node2
	lab_expect service stop:node1 start:node2
	# node1's controller is held until the cut, which then need not hit the right second.
	lab_signal node1 STOP pacemaker-contr
	lab_pacemaker_start node2
	lab_require 30 "node2 knows node1 as a member" lab_pacemaker_sees node2 node1
	lab_isolate node1
	lab_signal node1 CONT pacemaker-contr
	scene_serves_within 60000 node2 "node1 service stop"
}

# node1 is cut off, and no Pacemaker runs that could fence it.
scene_gives_up_unfenced()
{
	lab_pacemaker_stop node2
	lab_expect service stop:node1
	lab_isolate node1
	sleep 8
	lab_require 1 "node1 still serves" lab_service_runs node1
	lab_require 18 "node1 has stopped the service" scene_service_stopped node1
}
