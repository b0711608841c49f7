# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034
SCENARIO_TEXT="Beside a node of the previous release, health on either node learns what the other lacks; the new one has no fence device tried"
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_EARLIER=$LAB_PREVIOUS_RELEASE

scenario_prepare() { lab_earlier_build; }
scenario_boot() { lab_install node2 earlier; }

scenario()
{
	local agent=/usr/lib/ocf/resource.d/qarbtest/stamp
	scene_bridges
	lab_expect steady node1 node2
	lab_in node1 crm_resource --wait --timeout 60s
	echo 0 >"$LAB_DIR/login-seconds"
	scene_health ': HEALTHY .*survives one of: the loss of node1 or node2' node1
	lab_in node2 mount --bind /dev/null "$agent"
	scene_health 'service is not installed on node2' node1
	lab_in node2 umount --lazy "$agent"
	[[ ! -e $LAB_DIR/fence-calls ]] || lab_blame reported "a fence device was called"
	scene_health ': HEALTHY .*survives one of: the loss of node1 or node2' node2
	lab_in node1 sed -i '$a }' /etc/corosync/corosync.conf
	scene_health 'node1 reports: qarbd would refuse' node2
}
