# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The qnetd forgets a last node that is cut off, and its peer boots: the service never runs twice, whether the fencing works or fails"
SCENARIO_SECONDS=600
lab_qnetd_pair
# shellcheck source=tests/cts/lab/qnetd-events.sh
. "$LAB_HOME/qnetd-events.sh"

# Both nodes can have quorum here. That case is left to fencing, which the audit "twice" judges.
scenario_audit() { scene_audit_except 'service|fenced|overlap'; }

fencing_has_failed() { grep -q "Peer $serving was not terminated" "$LAB_DIR/$peer/log/pacemaker/pacemaker.log"; }

scenario()
{
	scene_both_vote
	event_judge death
	event_judge amnesia
	lab_require 40 "one node serves" stays_served
	lab_bmc_fail "$serving"
	forget_last_node
	lab_require 200 "$peer has failed to fence $serving" fencing_has_failed
	sleep 5
	! lab_service_runs "$peer" || lab_blame twice "$peer serves although $serving was not fenced"
	scene_fences_first "$serving" true
}
