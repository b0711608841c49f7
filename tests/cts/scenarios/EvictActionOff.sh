# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With stonith-action=off and no evict_action, an evicted node is switched off and stays off"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000
LAB_STONITH_ACTION=off

scenario()
{
	scene_bridges
	[[ $(lab_status node2 | jq -r .policy.evict_action) == off ]] || lab_blame action "status does not show the action"
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	lab_hang node1
	scene_evicted node1 10000 # the pings and the scheduler need most of this short evict_after
	lab_require 40 "node2 serves" lab_service_runs node2
	! grep -q ' node1 bmc power 1' "$LAB_DIR/events" || lab_blame action "node1 was switched on again"
	lab_expect voting node2
}
