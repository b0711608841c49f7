# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A partial cut of 3 nodes with on_loss: reboot: only the node that is left out reboots"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
LAB_QARB="on_loss: reboot"
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_SERVICE_NODE=node3

scenario()
{
	scene_partial_cut
}
