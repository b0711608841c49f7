# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Pacemaker starts in a broken ring, and dc-deadtime ends before corosync notices the cut: the serving node is fenced before its peer serves"
lab_qnetd_pair
LAB_TOKEN=6000

scenario_audit() { scene_audit_except service; }

scenario()
{
	scene_both_vote
	lab_pacemaker_stop node2
	lab_isolate node1
	lab_pacemaker_start node2
	lab_require 10 "node2 knows node1 as a member" lab_pacemaker_sees node2 node1
	# The bridge must have acted ahead. After the loss it would only race with the election.
	sleep 3
	lab_signal node2 STOP qarb-fence-brid
	scene_fenced_before_takeover
	lab_signal node2 CONT qarb-fence-brid
}
