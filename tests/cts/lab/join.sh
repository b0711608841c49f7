# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Scenes in which a node is lost while Pacemaker starts on another one. node1 serves.

lab_pacemaker_sees() { lab_in "$1" crm_node --list | grep -q "$2 member"; }

lab_has_forgotten() { lab_in "$1" grep -q 'controld.*Removing node with name' /var/log/pacemaker/pacemaker.log; }

lab_default_deadtime()
{
	local n
	lab_in node1 crm_attribute --name dc-deadtime --delete >/dev/null
	for n in $(lab_node_names); do
		lab_require 20 "$n has saved that" lab_in "$n" sh -c '! grep -q dc-deadtime /var/lib/pacemaker/cib/cib.xml'
	done
}

lab_another_serves() { lab_service_runs node2 || { ((LAB_NODES > 2)) && lab_service_runs node3; }; }

scene_fenced_before_takeover()
{
	lab_expect fenced node1
	lab_require 90 "another node serves" lab_another_serves
	lab_was_fenced node1 || lab_blame fenced "the service was started, and node1 was not fenced"
}

# node1 is cut off after Pacemaker has started on these nodes, and before they have joined: scene_cut_in_join NODE...
scene_cut_in_join()
{
	local n
	lab_default_deadtime
	for n; do lab_pacemaker_stop "$n"; done
	# node1's controller is held until the cut, which then need not hit the right second.
	lab_signal node1 STOP pacemaker-contr
	for n; do lab_pacemaker_start "$n"; done
	for n; do lab_require 30 "$n knows node1 as a member" lab_pacemaker_sees "$n" node1; done
	lab_isolate node1
	lab_signal node1 CONT pacemaker-contr
	scene_fenced_before_takeover
}

# node1 is cut off, and no Pacemaker runs that could fence it.
scene_gives_up_unfenced()
{
	lab_pacemaker_stop node2
	lab_expect service stop:node1
	lab_isolate node1
	sleep 8
	lab_require 1 "node1 still serves" lab_service_runs node1
	lab_require 12 "node1 has stopped the service" scene_service_stopped node1
}
