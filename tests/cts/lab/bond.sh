# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2317
#
# Shared by the upgrades of a pair in which release 0.5.0 has tenure (protocol.md#marks-and-pledges).

LAB_PLEDGE=/var/lib/qarb/pledge

# Call this where a scenario sets its variables. A node has this release after its next boot.
scene_pair_of_0_5()
{
	scene_fenced_pair witness
	LAB_EARLIER=8b056953
	scenario_prepare() { lab_earlier_build; }
	scenario_boot()
	{
		lab_install node1 earlier
		lab_install node2 earlier
	}
}

# lab_tenure_is NODE true|false
lab_tenure_is() { lab_status "$1" | jq -e --argjson is "$2" 'any(.. | objects; .tenure == $is)' >/dev/null; }

# node2 is rebooted, and does not start its cluster yet.
scene_leaves_pledge()
{
	scene_peer_shuts_down node1 node2
	lab_require 30 "node1 has tenure" lab_tenure_is node1 true
	lab_power_on node2
	lab_in node2 test -s "$LAB_PLEDGE" || lab_fail "node2 has no pledge after its boot"
}

scene_pledger_rejoins()
{
	lab_start_into node2 1,2
	lab_demand 30 tenure "node1 has no tenure" lab_tenure_is node1 false
	lab_demand 40 pledge "node2 deletes its pledge" lab_in node2 test ! -e "$LAB_PLEDGE"
	lab_require 60 "both nodes are online" lab_peers_online node2
	scene_vote_returns node1 node2
}
