# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="With ffsplit, two of four nodes are stopped, and Pacemaker hangs on an idle one: quorum needs it, so it is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=4
LAB_ALGORITHM=ffsplit
LAB_DEVICE_VOTES=1

scenario()
{
	scene_bridges
	lab_cluster_stop node4
	lab_cluster_stop node3
	lab_require 40 "node1 and node2 have a ring" lab_members_are node1 1,2
	lab_in node1 crm_resource --wait --timeout 60s
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node2 STOP
	scene_hang_spared node1 node2 "would lose quorum"
	scene_hang_ends node1 node2
}
