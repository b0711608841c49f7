# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Over a line with 1.2 s of queue, a restarted qarbd gets the vote, and health keeps naming why a witness is of no use"
scene_quiet_pair awake
LAB_WITNESS_CABLE=slow

# The cause must last through several attempts to connect.
keeps_naming()
{
	local end
	scene_health "$1" node1
	end=$(($(clock_s) + 9))
	while (($(clock_s) < end)); do
		lab_health_says node1 "$1" || lab_blame reported "health no longer says '$1': $LAB_HEALTH"
		sleep 0.5
	done
}

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2
	lab_device_stop node1
	# Over this line, a whole disk takes more than 10 s.
	lab_path_slow node1 1900 0
	lab_answers node1 0 lab "$LAB_QARBCTL" disk dump "$LAB_DISK_NODE"
	lab_path_slow node1 1200 0
	lab_path_slow node2 1200 0
	lab_device_start node1
	lab_demand 90 back "node1 has the vote again" lab_votes node1
	lab_witness_end TERM
	keeps_naming 'the witness on host [0-9.]+ refuses connections'
	lab_in witness find "$LAB_WITNESS_STATE" -mindepth 1 -delete
	lab_witness_start
	keeps_naming "the witness rejects this node's key"
}
