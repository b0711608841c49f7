# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from the qnetd and a peer with corosync-qdevice: it gives up before a starting Pacemaker would serve"
lab_qnetd_pair
LAB_NET_QARBD=node1

scenario()
{
	scene_both_vote
	scene_fences_first node1 true
	scene_gives_up_unfenced
}
