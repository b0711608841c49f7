# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With wait_for_all and on_loss, the peer returns after qarbctl alone: it ends without the witness, and quorum stays"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_WAIT_FOR_ALL=1
LAB_QARB="on_loss: stop"

scenario()
{
	scene_both_vote
	lab_cluster_stop node2
	lab_power_off node2
	lab_cluster_stop node1
	lab_witness_end TERM
	lab_cluster_start node1
	scene_health "NO QUORUM.* run 'qarbctl alone --others-are-off'" node1
	scene_declare node1
	lab_expect steady node1
	scene_boot_and_join node2
	lab_expect steady node2
	lab_answers node1 0 'has quorum|Nothing to do' "$LAB_QARBCTL" alone --undo --yes
	lab_decree_is node1 false || lab_blame reported "--undo has not waited for the end"
	sleep 10
	lab_witness_start
	scene_both_vote
}
