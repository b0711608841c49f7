# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With end_consensus, one of four nodes loses power: only the first survivor ends the wait, and no live node is dropped"
scene_patient_times
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=4
LAB_DISK=faulty

scenario()
{
	local n rings
	scene_patient_start
	lab_expect steady node1 node2 node3
	# node1 is the last to confirm the decision, so the others would be first if they were allowed to.
	lab_disk_slow node1 30
	rings=$(lab_ring_count node2)
	lab_power_off node4
	lab_demand 12 fast "nodes 1,2,3 are alone and have the vote" scene_group_serves 1,2,3
	sleep 2
	for n in node2 node3; do
		! lab_ended_consensus "$n" || lab_blame ring "$n has ended the wait"
	done
	(($(lab_ring_count node2) == rings + 1)) || lab_blame ring "node2 has seen more than one new ring"
	lab_expect voting node1 node2 node3
}
