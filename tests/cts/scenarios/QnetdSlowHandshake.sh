# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The qnetd restarts while an upload delays every packet by 1.2 s: the last node logs in with TLS, and keeps quorum"
lab_qnetd_pair
LAB_NET_TLS=on LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

is_logged_in() { lab_in qnetd corosync-qnetd-tool -l | grep -q 'Vote:.*\bACK'; }

scenario()
{
	scene_both_vote
	lab_expect steady node1
	lab_cluster_stop node2
	sleep 3
	lab_upload_begin
	lab_require 10 "the queue is full" lab_upload_fills_queue
	lab_qnetd_restart TERM 0
	lab_demand 20 back "node1 is logged in again" is_logged_in
	lab_upload_end
	lab_expect voting node1
}
