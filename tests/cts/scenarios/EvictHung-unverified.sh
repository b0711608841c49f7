# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The serving DC hangs, and runs its own fence device, which has neither list nor status: it is replaced within 40 s"
SCENARIO_ALONE=yes # a busy machine delays the fence agent
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DC=node1

scenario()
{
	scene_bridges
	lab_configure_live node1 '<resources><primitive id="fence-node1"><instance_attributes id="fence-node1-p">
		<nvpair id="no-list" name="pcmk_list_action" value="unsupported"/>
		<nvpair id="no-status" name="pcmk_status_action" value="unsupported"/>
		</instance_attributes></primitive></resources>'
	lab_place_device node1 node1
	lab_expect mayexpel node1
	scene_hung_replaced 40000
}
