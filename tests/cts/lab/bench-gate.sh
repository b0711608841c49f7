# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# For the rounds of the benchmarks. Starting and removing a cluster take much CPU time, so neither happens while
# another cluster measures.
LAB_GATE= # this cluster's marks are LAB_GATE.starting and LAB_GATE.measuring
# The clusters have their faults one after the other. Corosync can spin at real-time priority while it synchronises.
# If one does so on every CPU, the whole machine stands still.
LAB_TURN=0
# With many clusters, the usual pace of samples and tries would itself keep the machine busy. No time is taken from
# them: the times come from corosync's callbacks and from the service's own stamps.
LAB_SAMPLE_MS=35
LAB_WAIT_STEP=0.4

gate_none_is() { ! compgen -G "${LAB_GATE%/*}/*.$1" >/dev/null; }

# gate_pass starting|measuring: this cluster has finished that. Wait for the other clusters.
gate_pass()
{
	[[ -n $LAB_GATE ]] || return 0
	rm -f "$LAB_GATE.$1"
	lab_wait 180 gate_none_is "$1" || :
}
