# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="An upload fills the line to the qnetd, and the standby is stopped: the serving node keeps quorum"
lab_qnetd_pair

scenario()
{
	scene_both_vote
	lab_expect steady node1
	sleep 3
	lab_upload_begin
	sleep 5
	lab_require 20 "the upload has filled the queue" lab_upload_fills_queue
	scene_goes_on node1 60 lab_cluster_stop node2
	sleep 5
}
