# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With stonith-action=off, a poisoned node tries to switch itself off before it reboots, although its bridge has ended"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_STONITH_ACTION=off
# Either request would end the node at once, and its log with it. So the kernel must refuse them.
LAB_QARBD_ENV="setpriv --bounding-set -sys_boot"

scenario()
{
	scene_bridges
	lab_fault_signal node1 TERM qarb-fence-bridge
	lab_require 20 "the bridge on node1 ends" lab_not_running node1 qarb-fence-bridge
	[[ $(lab_status node1 | jq -r .policy.evict_action) == off ]] || lab_blame action "status does not show the action"
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service 'stop:node1?' start:node2
	scene_poison
	lab_require 15 "node1 tries to reboot" lab_was_logged node1 0 'rebooting this node'
	lab_was_logged node1 0 'switching this node off' || lab_blame action "node1 did not try to switch itself off"
	lab_cut node1 node2
	lab_require 40 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}
