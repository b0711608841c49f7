# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The holder is cut off from the witness, and a copy of it starts where it reaches only the witness: the copy gets no vote"
SCENARIO_KNOWN_FAULT="cloned-holder novote"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	scene_peer_shuts_down node1 node2
	lab_isolate node1
	scene_clone_node1
	lab_in node1 tar -C / -c var/lib/pacemaker/cib | lab_in node3 tar -C / -x
	lab_expect novote node3
	lab_corosync_start node3
	lab_device_start node3
	lab_wait 70 lab_was_announced node3 0 " quorate=1 " || :
	sleep 1
}

# Two quorums are the consequence of that vote.
scenario_audit() { scene_audit_except overlap; }
