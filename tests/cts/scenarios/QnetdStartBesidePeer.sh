# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Pacemaker starts during a cut that passes, and then beside a peer that runs only corosync: no node is forgotten or fenced"
lab_qnetd_pair
LAB_TOKEN=10000

is_dc() { [[ $(lab_in "$1" crm_mon -1) == *"Current DC: $1"* ]]; }

scenario()
{
	scene_both_vote
	lab_default_deadtime
	lab_pacemaker_stop node2
	lab_cut node1 node2
	lab_pacemaker_start node2
	sleep 5
	lab_heal
	lab_require 60 "both nodes are online" lab_peers_online node1
	lab_in node1 crm_resource --wait --timeout 30s

	lab_expect service stop:node1
	lab_pacemaker_stop node2
	lab_pacemaker_stop node1
	lab_pacemaker_start node2
	lab_require 60 "node2 is the DC" is_dc node2
	sleep 5
	! lab_has_forgotten node2 || lab_blame forgotten "node2 has forgotten a member"
}
