# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="During a rest, the store begins to refuse the key of node1, which serves. Then the link between the nodes is cut: node2 keeps quorum, fences node1 and serves"
lab_bucket_pair
lab_bucket_far

scenario()
{
	scene_both_vote
	lab_demand 70 rest "node1 rests" lab_rest_is node1 resting
	lab_expect fenced node1
	lab_expect service 'stop:node1?' start:node2
	lab_bucket_fault answer 403 InvalidAccessKeyId from "$(lab_addr node1)"
	lab_cut node1 node2
	lab_require 90 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
