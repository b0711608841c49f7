# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, a node dies during a synchronisation, and qarbd reads its configuration then: corosync does not spin, and the wait is ended"
SCENARIO_ALONE=yes
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_BRIDGE=yes

# How long the main loop of node1's corosync has run or waited for a CPU, in ms.
wanted_ms()
{
	lab_in node1 cat "/proc/$(lab_pids_of node1 corosync)/schedstat" | awk '{ print int(($1 + $2) / 1000000) }'
}

scenario()
{
	local count before
	scene_patient_start
	before=$(wanted_ms)
	# The synchronisation of the next ring waits for this voter.
	count=$(lab_corosync_lines node1 'A new membership')
	lab_fault_signal node2 STOP qarbd-voter
	lab_in node1 corosync-cmapctl -s runtime.force_gather str yes
	lab_corosync_await node1 'A new membership' "$count"
	lab_power_off node2
	lab_in node1 corosync-cmapctl -s quorum.device.qarb.evict str on
	sleep 2.5
	(($(wanted_ms) - before < 1500)) || lab_blame corosync "corosync on node1 spins"
	lab_demand 6 fast "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_expect voting node1
}
