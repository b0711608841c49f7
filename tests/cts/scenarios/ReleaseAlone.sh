# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair of release 0.5.0 is upgraded while qarbctl alone is in force: the votes return, and the peer survives a death"
SCENARIO_SECONDS=900
lab_vote_taking_cluster node1 node2

scenario()
{
	scene_alone_upgraded
	lab_power_on node2
	lab_install node2 earlier
	lab_cluster_start node2
	lab_witness_start
	lab_require 60 "node2 has the vote" lab_votes node2
	lab_install node2 today
	lab_device_restart node2
	scene_health "UNPROTECTED.* do: on node1, run 'qarbctl alone --undo'" node2 node1
	lab_answers node1 0 'has ended' timeout 120 "$LAB_QARBCTL" standin end-alone
	lab_answers node1 1 '^$' grep quorum_votes /etc/corosync/corosync.conf
	lab_answers node2 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=30
	scene_stayed node1
	lab_expect steady node2
	lab_power_off node1
	lab_demand 40 steady "node2 has quorum" lab_alone_with node2 1
}
