# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Three witnesses lose power at once, and the vote returns. Then one loses power together with node1, returns, and stands in for another: node2 keeps quorum"
LAB_DEVICE=qarb
LAB_ARBITERS=witness,witness,witness
lab_short_lease
LAB_PACEMAKER=no
LAB_FENCING=no

uses_all_witnesses() { [[ $(lab_status node2 | jq '.arbiters | all(.usable)') == true ]]; }

scenario()
{
	scene_both_vote
	lab_expect steady node2
	scene_witnesses_lose_power
	# After a crash, one of several witnesses waits before it answers.
	lab_require 20 "all witnesses answer" uses_all_witnesses
	lab_power_off_all witness node1
	lab_demand 40 voting "node2 is alone and has the vote" scene_alone_with_vote node2
	lab_expect casting node2
	lab_witness_boot witness
	lab_demand 20 voting "the witness answers again" uses_all_witnesses
	sleep 2
	scene_arbiters_lost
	sleep 2
	scene_vote_returns node2
	lab_expect voting node2
}
