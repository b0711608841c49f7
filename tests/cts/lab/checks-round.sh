# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-checks, run as a scenario: node1 loses its peer and its clients five times, and then power.
SCENARIO_TEXT="one round of the benchmark of checks"
LAB_KIND=witness
LAB_PING=0 # seconds; 0: there is no check

# shellcheck source=tests/cts/lab/bench-gate.sh
. "$LAB_HOME/bench-gate.sh"

scenario_prepare()
{
	local command=''
	((LAB_PING == 0)) || command=$(lab_ping_of "$LAB_PING")
	((LAB_TOKEN != 1000)) || lab_fast_times
	lab_checked_pair "$LAB_KIND" "$command" 15000
}

scenario_boot() { lab_client_boot; }

has_winner() { lab_alone_with node1 1 || lab_alone_with node2 1; }

await_whole()
{
	local n
	for n in node1 node2; do
		lab_require 40 "$n has its peer" lab_members_are "$n" 1,2
		((LAB_PING == 0)) || lab_require 40 "$n is fit" lab_is_fit "$n"
	done
	scene_both_vote
}

# measure EVENT COMMAND...
measure()
{
	sleep 2
	lab_stamp lab event "$1"
	"${@:2}"
	lab_require 40 "a node has quorum alone" has_winner
}

scenario()
{
	local i
	await_whole
	gate_pass starting
	lab_expect steady node2
	sleep "$LAB_TURN"
	for ((i = 0; i < (LAB_PING == 0 ? 0 : 5); i++)); do
		measure split lab_cut_from_clients
		lab_heal
		await_whole
	done
	measure death lab_power_off node1
	gate_pass measuring
}
