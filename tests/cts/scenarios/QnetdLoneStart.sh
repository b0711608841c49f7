# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With fencing, a node that starts alone soon has quorum and keeps it over a restart of the qnetd. It is soon back after an outage of 40 s, and after its qarbd was killed"
SCENARIO_SECONDS=600
lab_qnetd_pair
# shellcheck source=tests/cts/lab/qnetd-events.sh
. "$LAB_HOME/qnetd-events.sh"

scenario_audit() { scene_audit_except 'service|fenced'; }

scenario()
{
	scene_both_vote
	event_judge lone-start quorum_ms=6000
	event_judge qnetd-killed stops=0 fenced=0 losses=0
	event_judge long-outage quorum_ms=5000
	event_judge client-restarted stops=0 fenced=0 losses=0
}
