# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, the survivor of a death has the vote while its heuristic still runs"
lab_checked_pair qnetd "/bin/sleep 600"

scenario()
{
	scene_both_vote
	lab_expect steady node2
	lab_power_off node1
	lab_demand 14 voting "node2 has the vote before its check times out" lab_alone_with node2 1
	lab_expect voting node2
}
