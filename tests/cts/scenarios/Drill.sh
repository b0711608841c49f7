# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl drill: refusals, faults that end although the command is killed, and a split that ends as predicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_QARB=workload:auto
LAB_SERVICE_NODE=node2
lab_brief_outage

# drill EXPECTED-CODE TEXT ARGUMENT...
drill()
{
	local code=0
	lab_in node2 "$LAB_QARBCTL" drill "${@:3}" >"$LAB_DIR/drill.out" 2>&1 </dev/null || code=$?
	if ((code != $1)) || ! grep -q "$2" "$LAB_DIR/drill.out"; then
		lab_blame drill "drill ${*:3}: code $code: $(tail -n 1 "$LAB_DIR/drill.out")"
	fi
}

is_healthy() { lab_in node2 "$LAB_QARBCTL" health | grep -q HEALTHY; }
lacks_vote() { ! lab_votes node2; }
blocks_nothing() { [[ $(lab_in node2 nft list ruleset) != *5405* ]]; }

scenario()
{
	scene_both_vote
	scene_bridges
	lab_expect steady node2
	lab_demand 10 weight "node1 knows the weight" lab_slot_weighs node1 node2 1
	lab_require 20 "the cluster is healthy" is_healthy
	drill 1 'nothing was changed' split
	drill 2 'another node' hang
	drill 2 'no node of this cluster.*has 1 .node1., 2 .node2.' hang node3
	drill 0 'The rest should win by workload' --dry-run split node1
	drill 0 'as expected' --yes arbiter
	# The samples can still show the end of that fault, which would pass for the next one.
	lab_require 15 "the samples show the vote" lab_votes node2

	lab_bg node2 drill.log "$LAB_QARBCTL" drill --yes --cause=60 arbiter
	lab_require 15 "the fault takes the vote" lacks_vote
	drill 4 'needs a healthy cluster' --yes split
	lab_signal node2 KILL qarbctl
	lab_demand 15 drill "the vote is back after the kill" lab_votes node2

	lab_require 20 "the cluster is healthy" is_healthy
	lab_expect fenced node1
	drill 0 'node1 is fenced' --yes split
	lab_demand 15 drill "the split has ended" blocks_nothing

	lab_bg node2 drill.log "$LAB_QARBCTL" drill --yes --cause=10 split
	lab_require 15 "the ports are blocked" eval '! blocks_nothing'
	lab_signal node2 KILL qarbctl
	lab_demand 22 drill "the ports expire after the kill" blocks_nothing
	lab_expect voting node2
}
