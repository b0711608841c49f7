# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="qarbctl drill split runs on the loser, whose fence device reports success but leaves it on: the drill fails"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_bridges
	lab_in node1 crm_resource --resource fence-node2 --set-parameter pcmk_reboot_action --parameter-value monitor
	lab_in node1 crm_resource --wait --timeout 30s
	lab_expect steady node1
	lab_answers node2 1 'NOT as expected: this node still runs' "$LAB_QARBCTL" drill --yes split
}
