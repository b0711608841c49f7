# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# One round of tests/bench/tolerance, run as a scenario: a cut and a pause must pass, and then the serving node loses power.
SCENARIO_TEXT="one round of the benchmark of tolerance"
LAB_DC=node1
LAB_VICTIM=node1

# shellcheck source=tests/cts/lab/bench-gate.sh
. "$LAB_HOME/bench-gate.sh"
# shellcheck source=tests/cts/lab/tolerate.sh
. "$LAB_HOME/tolerate.sh"
LAB_SILENCES=1

scenario()
{
	gate_pass starting
	lab_expect steady "$LAB_SERVICE_NEXT"
	sleep $((1 + 2 * LAB_TURN))
	tolerate_silences
	((LAB_SPLIT_CUTS + LAB_SPLIT_PAUSES == 0)) || lab_blame tolerated "a silence of $LAB_SILENCE_MS ms has split the ring"
	lab_expect fenced "$LAB_VICTIM"
	lab_expect service "start:$LAB_SERVICE_NEXT"
	lab_power_off "$LAB_VICTIM"
	lab_require 60 "$LAB_SERVICE_NEXT serves" lab_service_runs "$LAB_SERVICE_NEXT"
	gate_pass measuring
}
