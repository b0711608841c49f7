# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is stopped just before the next ring forms, and its disk is slow: a new qarbd can register on the lone node"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_DISK=faulty

scenario()
{
	scene_both_vote
	# The voter polls "no" in the broken ring. The disk delays the rest of the stop until the next ring is there.
	scene_cut_until node1 600
	lab_disk_stall node1
	lab_fault_signal node1 TERM qarbd
	lab_require 5 "node1 has given up the vote" lab_votes_not node1
	# A voter that runs would poll in the next ring, and so end its synchronisation before the stop goes on.
	lab_stamp node1 fault signal STOP qarbd-voter
	lab_signal node1 STOP qarbd-voter
	lab_corosync_await node1 'Members left' 0
	lab_disk_repair node1
	sleep 0.3
	lab_signal node1 CONT qarbd-voter
	lab_require 30 "qarbd on node1 ends" lab_not_running node1 qarbd
	lab_device_stop node2
	lab_device_start node1
	lab_demand 20 registered "node1 has the vote with a new qarbd" scene_alone_with_vote node1
	lab_expect voting node1
}
