# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With stonith-action=off and no evict_action, an evicted node is switched off and stays off"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_STONITH_ACTION=off

scenario()
{
	scene_bridges
	[[ $(lab_status node2 | jq -r .policy.evict_action) == off ]] || lab_blame action "status does not show the action"
	scene_hung_replaced lab_pacemaker_signal node1 STOP
	! grep -q ' node1 bmc power 1' "$LAB_DIR/events" || lab_blame action "node1 was switched on again"
}
