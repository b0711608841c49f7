# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A bad configuration is refused as a whole, each problem in one line, and what corosync took of it is reckoned with"
LAB_DEVICE=qarb
lab_short_lease
LAB_PACEMAKER=no
LAB_FENCING=no

# refusal_shown NODE true|false
refusal_shown() { [[ $(lab_status "$1" | jq 'any(.attention[]; .id == "configuration-refused")') == "$2" ]]; }

scenario()
{
	local n
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	LAB_TIE=sideways
	scene_times 100 6000 9000
	for n in node1 node2; do
		lab_require 5 "$n names dead_ms" scene_logged "$n" "dead_ms = 100: must be a whole number from 250"
		lab_require 5 "$n names tie_breaker" scene_logged "$n" "tie_breaker = sideways: must be"
		lab_require 5 "$n refuses it" scene_logged "$n" "configuration refused"
		lab_demand 5 reported "$n tells of the D that corosync has now" scene_slot_has "$n" d 15000
		lab_demand 5 reported "status on $n warns of it" refusal_shown "$n" true
		scene_slot_has "$n" hold 1125 || lab_blame reported "$n took a part of a bad configuration"
	done
	sleep 2
	for n in node1 node2; do
		[[ $(scene_log_lines "$n" "dead_ms = 100") -eq 1 ]] || lab_fail "$n repeats itself"
	done
	LAB_TIE=lowest
	scene_times 2250 1125 2250
	lab_require 5 "it is good again" scene_logged node1 "configuration is good again"
	lab_demand 5 reported "status warns no more" refusal_shown node1 false
	lab_require 40 "the longer D has passed" scene_slot_has node1 d 3375
	lab_expect voting node1 node2
}
