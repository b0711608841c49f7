# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Fencing is switched off: a tenure ends, the next stop gives none, and the last node loses quorum without its disk"
scene_tenure_pair disk
LAB_QARB+=$'\noutage_ms: 6000'

scenario()
{
	local since
	scene_pair_is_ready
	lab_expect steady node1
	scene_tenure_by_pledge node1 node2
	lab_in node1 crm_attribute --name stonith-enabled --update false
	scene_tenure_ends node1
	scene_rejoins node2 node1
	scene_fences_first node2 false
	scene_both_vote

	since=$(lab_now_ns)
	lab_cluster_stop node2
	lab_lacks_pledge node2 || lab_blame pledge "node2 has pledged without fencing"
	lab_require 20 "node1 has quorum alone" lab_has_quorum_alone node1
	sleep 5
	scene_got_no_tenure node1 "$since" "fencing is off"
	lab_expect unsteady node1
	lab_expect service stop:node1
	lab_disk_fail node1
	lab_demand 25 tenure "node1 loses quorum with its lease" lab_not_quorate node1
	lab_require 30 "the service stops" scene_service_stopped node1
}
