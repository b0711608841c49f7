# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-failover, run as a scenario: node1 is DC and ring representative; the victim
# serves and loses power silently; it is fenced, and a survivor serves. The victim does not start the
# cluster again: that takes longer than all the rest and is what the scenario DeadNodeReturns is for.
SCENARIO_TEXT="one round of the failover benchmark"
lab_fast_times
LAB_DC=node1
LAB_VICTIM=node1
LAB_SLOW=               # an arbiter whose every answer comes so many ms late, such as disk1:300
LAB_FIRST=              # a node that has died some time before the victim

# shellcheck source=tests/cts/lab/bench-gate.sh
. "$LAB_HOME/bench-gate.sh"

scenario()
{
	local seconds=40
	if [[ -n $LAB_FIRST ]]; then
		lab_expect fenced "$LAB_FIRST"
		lab_power_off "$LAB_FIRST"
		lab_require 40 "$LAB_FIRST is fenced" lab_was_fenced "$LAB_FIRST"
		# Until the others have the long lease.
		sleep 4
	fi
	if [[ $LAB_DEVICE == qarb ]]; then
		lab_status node1 >"$LAB_DIR/status-before" || :
	fi
	[[ -z $LAB_SLOW ]] || lab_arbiter_slow "${LAB_SLOW%:*}" "${LAB_SLOW#*:}"
	[[ -z $LAB_REST_MS ]] || scene_asleep node1 node2
	gate_pass starting
	sleep $((1 + 2 * LAB_TURN))
	# The turns spread the deaths over the rounds of a rest, and this over its hellos.
	sleep "$((RANDOM % 1000))e-3"
	lab_expect steady "$LAB_SERVICE_NEXT"
	if [[ $LAB_SBD == yes ]]; then
		# No fence device acts: Pacemaker waits for stonith-watchdog-timeout.
		seconds=$((seconds + 2 * LAB_SBD_SECONDS))
	else
		lab_expect fenced "$LAB_VICTIM"
	fi
	lab_expect service "start:$LAB_SERVICE_NEXT"
	sleep 1
	lab_power_off "$LAB_VICTIM"
	lab_require "$seconds" "$LAB_SERVICE_NEXT serves" lab_service_runs "$LAB_SERVICE_NEXT"
	gate_pass measuring
}
