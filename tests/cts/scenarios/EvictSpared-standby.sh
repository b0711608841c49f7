# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node of three loses the quorum disk while its only successor is in standby: it is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=3
LAB_DISK=faulty
LAB_EVICT_AFTER=10000

scenario()
{
	scene_second_service
	lab_configure_live node2 '<constraints><rsc_location id="small" rsc="service" node="node3" score="-INFINITY"/></constraints>'
	lab_in node2 crm_standby --node node2 --update on
	scene_without_successor 'not survive: the loss of node1'
	lab_expect voting node2 node3
}
