# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The DC is cut off while Pacemaker starts on one of three nodes: the node that had joined does not forget the DC, which is fenced"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_NODES=3
LAB_DC=node1
LAB_BRIDGE=yes

scenario_audit() { scene_audit_except service; }

scenario()
{
	scene_all_may_wait
	lab_default_deadtime
	lab_pacemaker_stop node2
	lab_isolate node1
	lab_pacemaker_start node2
	lab_require 10 "node2 knows node1 as a member" lab_pacemaker_sees node2 node1
	# This keeps node2 from joining as soon as the ring has formed.
	lab_signal node3 STOP pacemaker-contr
	lab_require 30 "the others have their ring" lab_ring_is_active node2 2,3
	sleep 2
	lab_signal node3 CONT pacemaker-contr
	sleep 2
	! lab_has_forgotten node3 || lab_blame forgotten "node3 had joined, and has forgotten node1"
	scene_fenced_before_takeover
}
