# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="corosync ends without answering a call of the voter: qarbd does not wait for that call, and logs no late poll"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no

# The number of the first line of node2's log that matches.
line_of() { grep -n -m 1 -E "$1" "$LAB_DIR/node2/log/syslog" | cut -d : -f 1; }

scenario()
{
	local failed='corosync-call-failed call=votequorum_(getinfo|qdevice_poll)'
	scene_both_vote
	sleep 2
	lab_expect steady node1
	lab_fault_signal node2 STOP corosync
	sleep 0.5 # the voter's next call
	lab_fault_signal node2 KILL corosync
	lab_require 30 "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_require 5 "the call has failed" grep -q -E "$failed" "$LAB_DIR/node2/log/syslog"
	(($(line_of corosync-gone) < $(line_of "$failed"))) || lab_blame fast "qarbd has waited for the call"
	! scene_logged node2 poll-late || lab_blame log "node2 warns of a poll that no corosync has taken"
	lab_corosync_start node2
	lab_demand 30 voting "node2 has the vote again" lab_votes node2
	lab_expect voting node1 node2
}
