# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, qarbctl drill refuses a split if a node has no fence device, and otherwise waits for the fencing"
lab_qnetd_pair

set_device() { lab_in node1 crm_resource --resource fence-node2 --set-parameter "$1" --parameter-value "$2" >/dev/null; }

scenario()
{
	scene_bridges
	lab_expect steady node1
	set_device pcmk_host_list other
	lab_answers node1 4 'no fencing device can fence node2' "$LAB_QARBCTL" drill --yes split
	set_device pcmk_host_list node2
	set_device pcmk_delay_base 5s
	lab_answers node1 0 HEALTHY "$LAB_QARBCTL" health --wait=60
	lab_expect fenced node2
	lab_answers node1 0 'node2 is fenced.Result: as expected.*services were not checked' "$LAB_QARBCTL" drill --yes split
	lab_was_fenced node2 || lab_blame drill "the drill has ended before the fencing"
}
