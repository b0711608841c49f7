# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-failover, run as a scenario: node1 is DC and ring representative; the victim
# serves and loses power silently; it is fenced, and a survivor serves. The victim does not start the
# cluster again: that takes longer than all the rest and is what the scenario DeadNodeReturns is for.
SCENARIO_TEXT="one round of the failover benchmark"
LAB_DC=node1
LAB_VICTIM=node1
LAB_SLOW=               # an arbiter whose every answer comes so many ms late, such as disk1:300
LAB_FIRST=              # a node that has died some time before the victim
LAB_GATE=               # this cluster's marks are LAB_GATE.starting and LAB_GATE.measuring
LAB_TURN=0              # seconds

failover_none_is() { ! compgen -G "${LAB_GATE%/*}/*.$1" >/dev/null; }

# Starting and removing a cluster take much CPU time, so neither happens while another cluster measures.
# failover_gate starting|measuring: this cluster has finished that. Wait for the other clusters.
failover_gate()
{
	[[ -n $LAB_GATE ]] || return 0
	rm -f "$LAB_GATE.$1"
	lab_wait 90 failover_none_is "$1" || :
}

scenario()
{
	if [[ -n $LAB_FIRST ]]; then
		lab_expect fenced "$LAB_FIRST"
		lab_power_off "$LAB_FIRST"
		lab_require 40 "$LAB_FIRST is fenced" lab_was_fenced "$LAB_FIRST"
		# Until the others have the extended lease.
		sleep 4
	fi
	if [[ $LAB_DEVICE == qarb ]]; then
		lab_status node1 >"$LAB_DIR/status-before" || :
	fi
	lab_expect steady "$LAB_SERVICE_NEXT"
	lab_expect fenced "$LAB_VICTIM"
	lab_expect service "start:$LAB_SERVICE_NEXT"
	[[ -z $LAB_SLOW ]] || lab_arbiter_slow "${LAB_SLOW%:*}" "${LAB_SLOW#*:}"
	failover_gate starting
	sleep $((2 + LAB_TURN))
	lab_power_off "$LAB_VICTIM"
	lab_require 40 "$LAB_SERVICE_NEXT serves" lab_service_runs "$LAB_SERVICE_NEXT"
	failover_gate measuring
}
