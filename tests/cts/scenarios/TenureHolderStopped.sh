# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is stopped on the holder, so nobody answers when its peer rejoins: that node gets the vote all the same, and outlives the holder"
scene_tenure_pair witness

# The last node stops its service if its qarbd stays away.
scenario_audit() { scene_audit_except service; }

scenario()
{
	local since
	scene_pair_is_ready
	scene_tenure_by_pledge node1 node2
	since=$(lab_now_ns)
	LAB_BRIDGE=no scene_restart node1 TERM 0
	scene_has_tenure node1
	scene_kept_quorum node1 "$since" "in a stop and start of qarbd"

	lab_expect unsteady node1
	lab_fault_signal node1 TERM qarbd
	lab_require 20 "qarbd on node1 ends" lab_not_running node1 qarbd
	lab_start_into node2 1,2
	lab_demand 30 pledge "node2 has no pledge" lab_lacks_pledge node2
	lab_require 60 "both nodes are online" lab_peers_online node2
	lab_demand 90 voting "node2 has the vote" lab_votes node2
	since=$(lab_now_ns)
	lab_shut_down node1
	lab_require 30 "node2 serves" lab_service_runs node2
	lab_demand 15 tenure "node2 has quorum alone" lab_has_quorum_alone node2
	scene_kept_quorum node2 "$since" "when node1 was shut down"
}
