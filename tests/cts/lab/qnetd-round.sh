# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-qnetd or bench-dropin, run as a scenario: the events of LAB_EVENTS happen to one pair, one after
# the other. What happens is recorded, not judged.
SCENARIO_TEXT="one round of the benchmark with a stock qnetd"
LAB_EVENTS=death # with commas
LAB_DC=node1
LAB_BRIDGE=yes
LAB_NET_ALGORITHM=ffsplit

# shellcheck source=tests/cts/lab/bench-gate.sh
. "$LAB_HOME/bench-gate.sh"
# shellcheck source=tests/cts/lab/qnetd-events.sh
. "$LAB_HOME/qnetd-events.sh"

# No node boots until all clusters have had their first event: a corosync that starts takes a CPU for a second.
LAB_FIRST_EVENTS_SECONDS=30
LAB_TURN_SECONDS=2

scenario_audit() { :; }

scenario()
{
	local event
	scene_both_vote
	gate_pass starting
	sleep $((LAB_TURN_SECONDS * LAB_TURN))
	boots_from=$((SECONDS + LAB_FIRST_EVENTS_SECONDS))
	for event in ${LAB_EVENTS//,/ }; do
		event_play "$event"
	done
	gate_pass measuring
}
