# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of 3 nodes lose each other and both hear the third: the node that keeps breaking the pair's ring leaves, and the pair serves"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_SERVICE_NODE=node3

scenario()
{
	scene_partial_cut
}
