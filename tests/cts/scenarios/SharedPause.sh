# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The storage pauses for 12 s for two survivors of three: they keep their quorum"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_DISK=faulty

scenario()
{
	lab_expect steady node1 node2
	scene_two_of_three
	lab_disk_stall node1
	lab_disk_stall node2
	sleep 12
	lab_disk_repair node1
	lab_disk_repair node2
	sleep 3
	lab_expect voting node1 node2
}
