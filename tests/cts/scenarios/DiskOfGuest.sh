# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A guest's volume gets the label of the quorum disk: the disk stays in use over restarts, and without it the volume is not taken in its place"
LAB_DEVICE=qarb
LAB_ARBITER="label: lab"
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	truncate -s 4M "$LAB_RAM/guest.img"
	lab_disk_add guest.img node1 node2
	lab_in node2 "$LAB_QARBCTL" disk init --label lab --cluster lab --nodes 1,2 "/dev/${LAB_LOOP##*/}" \
		>"$LAB_DIR/log/disk-init.log" 2>&1 || lab_fail "disk init: $(tail -n 1 "$LAB_DIR/log/disk-init.log")"
	grep -q "which is still present" "$LAB_DIR/log/disk-init.log" || lab_blame reported "disk init does not say which disk stays in use"
	lab_device_stop node1
	lab_device_start node1
	lab_demand 20 voting "node1 has the vote again, by the disk of before" lab_votes node1
	lab_device_stop node1
	lab_disk_detach node1
	lab_device_start node1
	lab_require 10 "node1 says that it is another disk" scene_logged node1 \
		"/dev/loop[0-9]+ has this label, but is not the disk that this node used before"
	sleep 3
	lab_disk_attach node1
	lab_require 20 "node1 has the vote with the right disk" lab_votes node1
	lab_expect voting node1 node2
}
