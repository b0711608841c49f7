# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Scenes in which a node is lost while Pacemaker starts on another one. node1 serves.

lab_pacemaker_sees() { lab_in "$1" crm_node --list | grep -q "$2 member"; }

lab_has_no_mark()
{
	local status
	status=$(lab_in "$1" cibadmin --query --scope status) && [[ $status != *qarb-lost-node* ]]
}

# Set dc-deadtime, and stop Pacemaker on some nodes: scene_before_join TIME NODE...
scene_before_join()
{
	local n
	lab_in node1 crm_attribute --name dc-deadtime --update "$1"
	for n in "${@:2}"; do
		lab_require 20 "$n has saved dc-deadtime" lab_in "$n" grep -q "dc-deadtime.*\"$1\"" /var/lib/pacemaker/cib/cib.xml
		lab_pacemaker_stop "$n"
	done
}

# Cut a node off while Pacemaker starts on some nodes: scene_cut_in_join NODE STARTING...
# node1's controller is held until then, so that the cut need not hit the right second.
scene_cut_in_join()
{
	local n
	lab_signal node1 STOP pacemaker-contr
	for n in "${@:2}"; do
		lab_pacemaker_start "$n"
	done
	for n in "${@:2}"; do
		lab_require 30 "$n knows node1 as a member" lab_pacemaker_sees "$n" node1
	done
	lab_isolate "$1"
	lab_signal node1 CONT pacemaker-contr
}

# node1 is cut off, and is fenced before node2 serves: scene_fenced_in_join DC-DEADTIME STARTING...
scene_fenced_in_join()
{
	scene_bridges
	scene_before_join "$@"
	lab_expect fenced node1
	lab_expect service start:node2
	scene_cut_in_join node1 "${@:2}"
	lab_require 90 "node2 serves" lab_service_runs node2
	lab_require 20 "the fencing has removed the mark" lab_has_no_mark node2
}

# node1 is cut off while Pacemaker starts on node2, which takes over without a fencing.
scene_unfenced_in_join()
{
	scene_before_join 2s node2
	lab_expect service start:node2 'stop:node1?'
	scene_cut_in_join node1 node2
	lab_require 90 "node2 serves" lab_service_runs node2
}

# node2 marks no node, so node1 must give up long before its 30 s are over.
scene_gives_up_unfenced()
{
	lab_pacemaker_stop node2
	lab_expect service stop:node1
	lab_isolate node1
	sleep 8
	lab_require 1 "node1 still serves" lab_service_runs node1
	lab_require 18 "node1 has stopped the service" scene_service_stopped node1
}
