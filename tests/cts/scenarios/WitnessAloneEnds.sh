# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl alone edits no file, outlasts a reload and restarts of qarbd, and ends when the witness is back"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	local file trace
	file=$(lab_in node1 cat /etc/corosync/corosync.conf)
	scene_alone lab_witness_end TERM
	lab_expect steady node1
	[[ $(lab_in node1 cat /etc/corosync/corosync.conf) == "$file" ]] || lab_blame reported "corosync.conf was edited"
	lab_answers node1 0 Done corosync-cfgtool -R
	sleep 4
	lab_announce_restart node1
	lab_device_restart node1
	sleep 4
	lab_signal node1 KILL qarbd-decider
	sleep 12
	lab_answers node1 0 "alone: 'qarbctl alone' is in force" "$LAB_QARBCTL" status
	lab_answers node1 4 'would lose quorum' "$LAB_QARBCTL" alone --undo --yes
	lab_witness_start
	scene_decree_ends node1
	trace=$(lab_in node1 "$LAB_QARBCTL" trace)
	lab_answers node1 0 'all actions match' "$LAB_QARBCTL" replay "$trace"
	lab_expect voting node1
}
