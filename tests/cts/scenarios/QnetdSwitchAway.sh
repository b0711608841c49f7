# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="After a failover, the only switch is away for 8 s, and the qnetd is back first: the service stays against tie_breaker, and no node is fenced"
lab_qnetd_pair
# shellcheck source=tests/cts/lab/qnetd-events.sh
. "$LAB_HOME/qnetd-events.sh"

scenario_audit() { scene_audit_except 'service|fenced'; }

scenario()
{
	scene_both_vote
	event_judge death stops=0 fenced=0 losses=0
	event_judge switch stops=0 fenced=0 losses=0
}
