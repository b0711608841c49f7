# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health reports a fence delay, and a node without a fence device"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

fence_device() { lab_in node2 crm_resource --resource fence-node1 "$@" >/dev/null; }

scenario()
{
	scene_bridges
	scene_both_vote
	fence_device --set-parameter pcmk_delay_max --parameter-value 10
	scene_health ': HEALTHY advice: pcmk_delay_max=10 .* do: remove pcmk_delay_max' node1
	fence_device --delete-parameter pcmk_delay_max
	fence_device --set-parameter pcmk_host_list --parameter-value other
	scene_health 'UNPROTECTED.* problem: no fencing device can fence node1' node1
	fence_device --set-parameter pcmk_host_list --parameter-value node1
	scene_health ': HEALTHY' node1 node2
}
