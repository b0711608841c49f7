# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Of three nodes, one lacks the fence agent, which qarbctl health tolerates; then a level names a device of another node, which it does not"
LAB_NODES=3
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_health ': HEALTHY survives' node1
	lab_in node2 mount --bind /dev/null /usr/sbin/fence_ipmilan
	scene_health ': HEALTHY survives' node1
	lab_in node2 umount --lazy /usr/sbin/fence_ipmilan
	lab_configure_live node1 '<fencing-topology>
		<fencing-level id="both" target="node1" index="1" devices="fence-node1,fence-node2"/></fencing-topology>'
	scene_health 'UNPROTECTED.* problem: node2 and node3 could not fence node1: the fencer has no device or complete level' node1
}
