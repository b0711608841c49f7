# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Shared by the scenarios with more than two nodes. A group is a list of node ids with commas: 1,2,3.

# shellcheck disable=SC2086
scene_names() { printf 'node%s\n' ${1//,/ }; }

# Every node has the device's vote.
scene_all_vote()
{
	local n
	# shellcheck disable=SC2046
	lab_expect voted $(lab_node_names)
	for n in $(lab_node_names); do
		lab_require 30 "$n has the vote" lab_votes "$n"
	done
}

# The nodes of a group form their own ring, and each of them has the vote and is quorate.
scene_group_serves()
{
	local n
	for n in $(scene_names "$1"); do
		{ lab_ring_is_active "$n" "$1" && lab_members_are "$n" "$1" && lab_votes "$n" && lab_is_quorate "$n"; } || return 1
	done
}

scene_group_idle()
{
	local n
	for n in $(scene_names "$1"); do
		{ lab_members_are "$n" "$1" && lab_votes_not "$n" && lab_not_quorate "$n"; } || return 1
	done
}

# After a split WINNER has the vote and never loses its quorum. No LOSER (a group) has the vote. With fencing
# the losers are fenced.
scene_group_wins()
{
	local winner=$1 g
	shift
	lab_require 60 "nodes $winner are alone and have the vote" scene_group_serves "$winner"
	for g in "$@"; do
		if [[ $LAB_PACEMAKER == yes && $LAB_FENCING == yes ]]; then
			scene_all_fenced "$g"
		else
			lab_require 30 "nodes $g are alone and have no vote" scene_group_idle "$g"
		fi
	done
}

scene_all_fenced()
{
	local n
	for n in $(scene_names "$1"); do
		lab_require 60 "$n is fenced" lab_was_fenced "$n"
	done
}

# Split the network into groups. The first group must win: scene_split_many WINNER LOSER...
scene_split_many()
{
	local winner=$1 g
	scene_all_vote
	# shellcheck disable=SC2046
	lab_expect steady $(scene_names "$winner")
	if [[ $LAB_PACEMAKER == yes && $LAB_FENCING == yes ]]; then
		for g in "${@:2}"; do
			# shellcheck disable=SC2046
			lab_expect fenced $(scene_names "$g")
		done
	fi
	LAB_SINCE=$(lab_now_ns)
	lab_split "$@"
	scene_group_wins "$@"
	sleep 2
	# shellcheck disable=SC2046
	lab_expect voting $(scene_names "$winner")
}

scene_all_ids() { seq -s, 1 "$LAB_NODES"; }

# The cables work again. There is one ring, and every node has the vote.
scene_heal()
{
	lab_heal
	lab_require 60 "the nodes are one ring again and have the vote" scene_group_serves "$(scene_all_ids)"
	sleep 1
	# shellcheck disable=SC2046
	lab_expect voting $(lab_node_names)
}

# All nodes except one lose power at the same moment. Among them are the DC, the leader of the disk, the ring's
# representative and the node with the service.
scene_last_man()
{
	local survivor=$1 victims
	victims=$(lab_node_names | grep -vx "$survivor")
	scene_all_vote
	[[ $(lab_disk_leader "$survivor") != "${survivor#node}" ]] ||
		lab_fail "the disk is led by $survivor, which is to survive"
	lab_expect steady "$survivor"
	if [[ $LAB_PACEMAKER == yes ]]; then
		# shellcheck disable=SC2086
		lab_expect fenced $victims
		lab_expect service "start:$survivor"
	fi
	LAB_SINCE=$(lab_now_ns)
	# shellcheck disable=SC2086
	lab_power_off_all $victims
	lab_require 60 "$survivor is alone and has the vote" scene_group_serves "${survivor#node}"
	if [[ $LAB_PACEMAKER == yes ]]; then
		lab_require 90 "$survivor serves" lab_service_runs "$survivor"
		scene_all_fenced "$(echo "${victims//node/}" | paste -sd,)"
	fi
	lab_require 20 "$survivor leads" lab_disk_leader_is "$survivor" "${survivor#node}"
	lab_timeline "$LAB_SINCE" >"$LAB_DIR/timeline"
	lab_expect voting "$survivor"
}

# Search a node's log from a line number on: scene_logged_since NODE LINE PATTERN
scene_logged_since() { tail -n "+$(($2 + 1))" "$LAB_DIR/$1/log/syslog" | grep -q -i -E "$3"; }

scene_is_out() { lab_ended_by_itself "$1" || lab_was_fenced "$1"; }
scene_one_is_out() { scene_is_out node1 || scene_is_out node2; }

# Nodes 1 and 2 lose each other, and both hear node3, which serves. One of them leaves, and no other node.
scene_partial_cut()
{
	local out=node1 pair=2,3
	scene_bridges
	lab_cut node1 node2
	# Totem chooses which end of the cut is left out.
	lab_demand 90 fenced "node1 or node2 leaves" scene_one_is_out
	scene_is_out node1 || out=node2 pair=1,3
	lab_expect fenced "$out"
	lab_demand 30 fenced "$out is fenced" lab_was_fenced "$out"
	lab_require 20 "nodes $pair have the vote" scene_group_serves "$pair"
	lab_service_runs node3 || lab_blame service "node3 does not serve any more"
	lab_expect voting node3
}

# The same cut, but totem has no choice: it keeps forming rings, and leaves out node1. Needs LAB_SLOW_NODE=node3.
# At each consensus timeout, node3 hears node2 first. Their ring is then so slow that node1 always breaks it.
scene_loop_without_node1()
{
	lab_cut node1 node2
	# All nodes must lose the token at the same time.
	sleep 1
	lab_path_slow node1 200 200 node3
	lab_path_slow node2 100 100 node3
}

scene_last_ring_joins() { [[ $(grep 'A new membership' "$LAB_DIR/$1/log/corosync/corosync.log" | tail -n 1) == *"joined: $2" ]]; }
scene_rings_formed() { grep -c 'A new membership' "$LAB_DIR/$1/log/corosync/corosync.log"; }

# The service on node1 outlasts a loop that is longer than the long wait, and the repair.
scene_serves_through_loop()
{
	local before since
	before=$(scene_rings_formed node1)
	since=$(lab_now_ns)
	scene_loop_without_node1
	sleep 45
	(($(scene_rings_formed node1) >= before + 4)) || lab_blame voting "node1 has not kept forming rings"
	grep -q 'Members left: 2 3' "$LAB_DIR/node1/log/corosync/corosync.log" || lab_fail "node1 was not left out"
	lab_heal
	# Without the delays, the pair's ring could get through before the link is up again.
	lab_require 60 "totem forms the ring of all" scene_last_ring_joins node1 '2 3'
	lab_cable_slow 0 0
	lab_require 60 "the nodes are one ring again" lab_ring_is_active node1 1,2,3
	sleep 5
	# While the ring of all synchronises, votequorum counts the votes one by one. Only what it announces matters.
	scene_kept_quorum node1 "$since" "during the loop or the repair"
	lab_service_runs node1 || lab_blame service "node1 does not serve any more"
}
