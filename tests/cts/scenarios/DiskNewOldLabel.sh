# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The quorum disk is replaced by a new one of the same label, by the steps of qarbctl-setup(8): disk init on one node is all that is needed"
LAB_DEVICE=qarb
LAB_ARBITER="label: lab"
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	local n
	scene_both_vote
	for n in node1 node2; do
		lab_device_stop "$n"
		lab_disk_detach "$n"
	done
	truncate -s 4M "$LAB_RAM/new.img"
	lab_disk_add new.img node1 node2
	lab_in node1 "$LAB_QARBCTL" disk init --label lab "/dev/${LAB_LOOP##*/}" \
		>"$LAB_DIR/log/disk-init.log" 2>&1 || lab_fail "disk init: $(tail -n 1 "$LAB_DIR/log/disk-init.log")"
	lab_device_start node2
	lab_device_start node1
	for n in node1 node2; do
		lab_require 30 "$n has the vote with the new disk" lab_votes "$n"
	done
	lab_expect voting node1 node2
}
