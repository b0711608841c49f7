# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, the flight recorder has a failover and a restart of the decider: replay and timeline read it"
lab_qnetd_pair

# The newest file of node2's flight recorder has a line with this pattern.
replayed_trace_has()
{
	local path

	path=$(lab_in node2 "$LAB_QARBCTL" trace) &&
		lab_in node2 cat "$path" >"$LAB_DIR/log/trace" &&
		grep -q "$1" "$LAB_DIR/log/trace"
}

replayed_matches()
{
	lab_demand 10 reported "the trace has '$1'" replayed_trace_has "$1"
	lab_answers node2 0 'all actions match' "$LAB_QARBCTL" replay "$LAB_DIR/log/trace"
}

scenario()
{
	scene_serving_node_dies
	lab_answers node2 0 'without node1.*corosync has the vote "yes"' "$LAB_QARBCTL" timeline
	scene_kill node2 qarbd-decider
	replayed_matches 'id=hold_carried'
	cp "$LAB_DIR/log/trace" "$LAB_DIR/log/failover.trace"
	scene_kill node2 qarbd-service
	lab_demand 10 reported "a new file has begun" replayed_trace_has '^snapshot .* node=2 '
	replayed_matches '^action publish .*answer=yes'
}
