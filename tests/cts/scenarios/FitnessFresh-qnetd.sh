# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, a heuristic of 6 s decides a split against the node without clients, whose checks process is killed meanwhile"
lab_checked_pair qnetd "$(lab_ping_of 6)"

scenario_boot() { lab_client_boot; }

kill_checks()
{
	sleep 5
	lab_fault_signal node1 KILL qarbd-checks
}

scenario() { scene_clientless kill_checks; }
