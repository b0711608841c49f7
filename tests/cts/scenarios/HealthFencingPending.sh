# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A slow fence device is about to switch a member off: qarbctl health promises nothing that needs that node"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_STONITH_ACTION=off

scenario()
{
	scene_bridges
	scene_health ': HEALTHY' node1
	lab_expect fenced node2
	echo 25 >"$LAB_DIR/fencing-seconds"
	lab_bg node1 fence.out stonith_admin --fence node2
	scene_health 'UNPROTECTED.* problem: Pacemaker is fencing node2.*not survive: the loss of node1 ' node1
	lab_demand 60 reported "health names the lost node" lab_health_says node1 'problem: node2 (is down|was fenced)'
}
