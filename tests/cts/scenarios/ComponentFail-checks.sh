# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The process that runs the checks is killed on each node: no vote is lost, and no check is left behind"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_QARB="heuristics {
    slow {
        program: sleep 2
        interval_ms: 5000
        timeout_ms: 3000
    }
}"

one_runs_at_most() { (($(lab_pids_of "$1" sleep | wc -l) <= 1)); }

scenario()
{
	local i
	lab_require 20 "node1 is fit" lab_is_fit node1
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	scene_kill node1 qarbd-checks
	sleep 3
	scene_kill node2 qarbd-checks
	sleep 3
	lab_expect voting node1 node2
	for i in 1 2 3 4 5; do
		one_runs_at_most node1 || lab_blame twice "two runs of one check at a time"
		sleep 0.5
	done
}
