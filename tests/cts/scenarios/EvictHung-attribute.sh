# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on the node that serves and writes the node attributes. Then an attribute bans the service from the other node: nobody is evicted"
lab_evicting_pair
LAB_DC=node1

scenario()
{
	scene_second_service
	lab_configure_live node1 '<constraints><rsc_location id="ping" rsc="service"><rule id="ping-rule" score="-INFINITY">
		<expression id="ping-lost" attribute="pingd" operation="eq" value="0"/></rule></rsc_location></constraints>'
	lab_in node2 crm_resource --wait --timeout 30s
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node1 STOP
	lab_in node2 attrd_updater --name pingd --update 0
	sleep 3
	[[ $(lab_in node2 cibadmin --query --scope status) != *pingd* ]] || lab_fail "node2 writes the attributes"
	scene_hang_spared node2 node1 "could not run on another node"
	scene_hang_ends node2 node1
}
