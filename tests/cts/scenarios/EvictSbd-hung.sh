# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With fence_sbd, Pacemaker hangs on the serving node: health reports it, and the node is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_DC=node2
lab_sbd_with_disk

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node1 STOP
	scene_hang_spared node2 node1 "fencing may leave the node running"
	scene_hang_ends node2 node1
}
