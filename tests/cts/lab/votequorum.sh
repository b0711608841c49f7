# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Shared by the scenarios that aim at a moment within a change of corosync's ring (corosync.md).

# The number of lines in the log of a node's corosync that match: lab_corosync_lines NODE PATTERN
lab_corosync_lines()
{
	{ cat "$LAB_DIR/$1/log/corosync/corosync.log" 2>/dev/null || :; } | grep -c -E "$2" || :
}

# Return as soon as more than COUNT lines match. This reacts faster than lab_require:
# lab_corosync_await NODE PATTERN COUNT
lab_corosync_await()
{
	local until=$(($(clock_s) + 30))
	while (($(lab_corosync_lines "$1" "$2") <= $3)); do
		(($(clock_s) < until)) || lab_fail "not within 30 s: corosync on $1 logs '$2'"
		sleep 0.01
	done
}

# Has libquorum announced a ring of these members last? lab_ring_is_active NODE MEMBERS
lab_ring_is_active() { [[ $(grep -s '^Q ' "$LAB_DIR/samples/$1" | tail -n 1) == *" members=$2" ]]; }

# Has libquorum announced quorum for a ring of this node alone, and does that still hold?
lab_has_quorum_alone()
{
	[[ $(grep -s '^[QU] ' "$LAB_DIR/samples/$1" | tail -n 1) == "Q "*" quorate=1 "*" members=${1#node}" ]] && lab_is_quorate "$1"
}

lab_corosync_ended() { grep -q "^[0-9]* $1 corosync-exit" "$LAB_DIR/events"; }

# Cut the cable between two nodes and run COMMAND. Return this many ms before NODE forms its next ring, which
# happens one consensus time after the token was lost: scene_cut_until NODE MS [COMMAND...]
scene_cut_until()
{
	local lost='forming new configuration' count ms=$((LAB_TOKEN * 12 / 10 - $2))
	count=$(lab_corosync_lines "$1" "$lost")
	lab_cut node1 node2
	"${@:3}"
	(($(lab_corosync_lines "$1" "$lost") == count)) || lab_fail "$1 lost the token too early"
	lab_corosync_await "$1" "$lost" "$count"
	sleep "${ms}e-3"
}

# Pause the disk of a node until the node has lost the vote.
scene_vote_pauses()
{
	lab_disk_stall "$1"
	lab_require 5 "$1 has lost the vote" lab_votes_not "$1"
	lab_disk_repair "$1"
}

# node1 wins the split, and libquorum has never announced quorum in node2's ring: scene_loser_stays_out SINCE
scene_loser_stays_out()
{
	lab_require 30 "node1 has quorum in its own ring" lab_ring_is_quorate node1 "$1" 1
	lab_require 20 "node2 has synchronised its own ring" lab_ring_is_active node2 2
	sleep 2
	! lab_ring_is_quorate node2 "$1" 2 || lab_blame overlap "node2 lost the split, but got quorum in its own ring"
	lab_expect voting node1
}

# Four nodes split into halves just after node4 has turned its vote on again. The token is slow, so corosync has
# not sent its message about that yet. node4 gets the message after the synchronisation of its next ring, and
# counts the vote. The audit of overlaps fails if the winners have the vote by then. COMMAND runs at the split:
# scene_split_after_yes [COMMAND...]
scene_split_after_yes()
{
	local since until=$(($(clock_s) + 40))
	scene_all_vote
	lab_cable_slow 0 600
	lab_disk_stall node4
	lab_require 10 "node4 has lost the vote" lab_votes_not node4
	sleep 2
	lab_disk_repair node4
	until lab_votes node4; do
		(($(clock_s) < until)) || lab_fail "node4 does not get the vote back"
	done
	lab_split 1,2 3,4
	since=$(lab_now_ns)
	"$@"
	lab_cable_slow 0 200
	lab_require 60 "nodes 1,2 have quorum in their own ring" lab_ring_is_quorate node1 "$since" 1,2
	lab_require 30 "nodes 3,4 have synchronised their own ring" lab_ring_is_active node4 3,4
	sleep 3
	lab_require 10 "nodes 3,4 have no vote" scene_group_idle 3,4
	lab_expect voting node1 node2
}

# The lease ends in a broken ring, and the disk returns: scene_split_in_outage SECONDS
scene_split_in_outage()
{
	local since
	scene_all_may_wait
	sleep 2
	lab_expect steady node1
	lab_expect fenced node2
	since=$(lab_now_ns)
	lab_cut node1 node2
	lab_disk_fail node1
	lab_disk_fail node2
	sleep "$1"
	lab_disk_repair node1
	lab_disk_repair node2
	lab_require 40 "node1 has quorum alone" lab_has_quorum_alone node1
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	scene_quorum_stayed node1 "$since"
	lab_expect voting node1
}

# Kill qarbd so that its voter cannot poll a last "no".
scene_daemon_killed()
{
	local pids
	pids=$(lab_pids_of "$1" qarbd && lab_pids_of "$1" qarbd-voter)
	lab_stamp "$1" fault voter-dead
	# shellcheck disable=SC2086
	lab_in "$1" sh -c 'kill -STOP "$@"; kill -KILL "$@"' sh $pids
	lab_require 10 "the decider on $1 ends" lab_not_running "$1" qarbd-decider
}

# qarbd starts on node1 while the ring is broken, and COMMAND ends it before the next ring forms:
# scene_end_while_registering COMMAND...
scene_end_while_registering()
{
	scene_both_vote
	lab_device_stop node1
	sleep 1
	lab_cut node1 node2
	lab_device_start node1
	sleep 1.5
	lab_members_are node1 1,2 || lab_fail "the ring formed too early"
	"$@"
	lab_demand 15 corosync "corosync on node1 forms a ring of its own" lab_members_are node1 1
	sleep 1
	lab_running node1 corosync || lab_blame corosync "corosync on node1 has crashed"
	lab_device_start node1
	lab_heal
	lab_expect voted node1
	lab_require 30 "node1 has the vote again" lab_votes node1
	sleep 2
	lab_expect voting node1 node2
}
