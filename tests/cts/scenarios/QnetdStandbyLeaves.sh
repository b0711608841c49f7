# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The standby dies during an outage of the qnetd of 10 s, and is stopped during another: the service never stops"
SCENARIO_SECONDS=450
lab_qnetd_pair
LAB_SERVICE_NODE=node2
# shellcheck source=tests/cts/lab/qnetd-events.sh
. "$LAB_HOME/qnetd-events.sh"

scenario_audit() { scene_audit_except 'service|fenced'; }

scenario()
{
	scene_both_vote
	event_judge standby-dies stops=0 fenced=0 losses=0
	event_judge standby-stops stops=0 fenced=0 losses=0
}
