# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The filesystem of an idle witness turns read-only: within a minute it has a renewed disk in memory, everybody says so, and a failover works"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_expect steady node1
	sleep 8 # until the witness has nothing left to write
	lab_stamp lab fault witness-read-only
	# This is what ext4 does after an error of its device. Kernels differ in the error that writes then get.
	lab_in witness mount -o remount,abort "$LAB_WITNESS_STATE"
	lab_demand 55 reported "health names the storage" lab_health_says node1 \
		'AT RISK.* problem: arbiter witness cannot save its disk.* do: on host '
	lab_answers witness 1 ': failing.*error: .*only in memory.*repair or replace' \
		"$(lab_program witness qarb-witness)" status
	scene_disk_renewed node1 node2
	lab_power_off node2
	lab_demand 20 back "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_expect voting node1
}
