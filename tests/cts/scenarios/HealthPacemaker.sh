# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health knows what Pacemaker would do: quorum ignored, a node without a fence device, a CIB that hangs, and a fencing that fails"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

fence_device() { lab_in node2 crm_resource --resource fence-node1 "$@" >/dev/null; }

settings()
{
	lab_in node1 crm_attribute --name no-quorum-policy --update ignore
	scene_health 'UNPROTECTED.* problem: Pacemaker ignores quorum.*not survive: a network split' node1 node2
	lab_in node1 crm_attribute --name no-quorum-policy --delete >/dev/null
	fence_device --set-parameter pcmk_host_list --parameter-value other
	scene_health 'UNPROTECTED.* problem: no fencing device can fence node1' node1
	fence_device --set-parameter pcmk_host_list --parameter-value node1
	scene_health ': HEALTHY' node1 node2
}

cib_hangs()
{
	local based
	based=$(lab_in node2 pgrep -x pacemaker-based)
	lab_in node2 kill -STOP "$based"
	lab_answers node2 0 'AT RISK.*did not answer in time.*not checked: +the loss of node1 or node2' timeout 20 "$LAB_QARBCTL" health
	lab_in node2 kill -CONT "$based"
}

scenario()
{
	scene_bridges
	scene_both_vote
	settings
	cib_hangs
	lab_bmc_password node1 wrong
	lab_in node2 stonith_admin --reboot node1 --timeout 5 >/dev/null 2>&1 && lab_fail "node1 was fenced with a wrong password"
	scene_health 'UNPROTECTED.* problem: the last fencing of node1 has failed.*not survive: the loss of node1 ' node1 node2
	lab_in node2 stonith_admin --cleanup --history node1 >/dev/null
	# The new password has restarted the device.
	scene_health 'UNPROTECTED.* problem: the fence device fence-node1 has failed to start: node1 has no working fence device' node1 node2
	lab_expect service start:node2
	lab_power_off node1
	lab_demand 30 reported "health says that the recovery waits" lab_health_says node2 'Pacemaker (will|cannot) fence node1'
	scene_health 'UNPROTECTED.* problem: Pacemaker cannot fence node1.*stonith_admin --confirm node1' node2
	lab_in node2 stonith_admin --confirm node1
	lab_require 30 "node2 serves" lab_service_runs node2
	scene_health 'problem: node1 (is down|was fenced)' node2
	lab_expect voting node2
}
