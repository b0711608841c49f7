# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health advises a monitor for a fence device, and names the device when that monitor has failed"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_health ': HEALTHY advice: the fence device fence-node1 has no monitor' node1
	lab_configure_live node1 '<resources><primitive id="fence-node1"><operations>
		<op id="watch" name="monitor" interval="5s"/></operations></primitive></resources>'
	scene_health ': HEALTHY advice: the fence device fence-node2 has no monitor' node1
	lab_bmc_fail node1
	LAB_BMC_PASSWORD=other lab_bmc_repair node1
	lab_demand 90 reported "health names the device" lab_health_says node1 'UNPROTECTED.*fence-node1 has failed to start'
	lab_bmc_fail node1
	lab_bmc_repair node1
	lab_in node1 crm_resource --cleanup --resource fence-node1 >/dev/null
	scene_health ': HEALTHY' node1
}
