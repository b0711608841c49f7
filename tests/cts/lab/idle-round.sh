# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-idle or bench-dropin, run as a scenario: a cluster does nothing, and nothing looks at it.
SCENARIO_TEXT="one round of the benchmark of an idle cluster"
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_SAMPLER=no
LAB_START_NODES=none
LAB_NET_TLS=required
LAB_NET_ALGORITHM=ffsplit
LAB_SECONDS=90

# shellcheck source=tests/cts/lab/bench-gate.sh
. "$LAB_HOME/bench-gate.sh"

scenario_audit() { :; }

all_vote() { [[ $(lab_in node1 corosync-quorumtool -s | grep -c ' A,V,') == "$LAB_NODES" ]]; }

all_are_members() { [[ $(lab_in node1 corosync-quorumtool -l | grep -c ' node[0-9]') == "$LAB_NODES" ]]; }

ring() { lab_in node1 corosync-quorumtool -s | grep '^Ring ID'; }

# One line for each thread of a machine: MACHINE PROCESS THREAD-ID TIME-NS CPU-NS WAKE-UPS
threads()
{
	# shellcheck disable=SC2016
	lab_in "$1" sh -c 'for p in /proc/[0-9]*; do
		read -r name <$p/comm || continue
		for t in $p/task/*; do
			read -r ns _ runs <$t/schedstat && echo "$1 $name ${t##*/} $2 $ns $runs"
		done
	done 2>/dev/null; :' sh "$1" "$(lab_now_ns)"
}

# The frames in both directions count with their Ethernet headers.
counters()
{
	local n third
	third=$(lab_third_machine)
	lab_switch ip -s -j link show "p$(lab_id_of "$third")" |
		jq -r --arg now "$(lab_now_ns)" '.[0].stats64 | "line bytes 0 \($now) \(.rx.bytes + .tx.bytes) 0"'
	for n in $(lab_node_names) "$third"; do
		threads "$n"
	done
}

scenario()
{
	local n before
	for n in $(lab_node_names); do
		lab_corosync_start "$n"
	done
	lab_require 90 "the nodes have one ring" all_are_members
	for n in $(lab_node_names); do
		lab_device_start "$n"
	done
	lab_require 90 "all nodes have the vote" all_vote
	for n in $(lab_node_names); do
		lab_pacemaker_start "$n"
	done
	[[ $LAB_PACEMAKER == no ]] || lab_require 90 "the service runs" lab_service_runs "$LAB_SERVICE_NODE"
	[[ -z $LAB_REST_MS ]] || lab_require 90 "node1 rests" lab_rest_is node1 resting
	gate_pass starting
	# The flight recorder saves the start after 10 s.
	sleep 15
	before=$(ring)
	counters >"$LAB_DIR/counters.before"
	sleep "$LAB_SECONDS"
	counters >"$LAB_DIR/counters.after"
	gate_pass measuring
	[[ $(ring) == "$before" ]] || lab_fail "the ring has changed"
	lab_require 1 "all nodes still have the vote" all_vote
}
