# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With wait_for_all, a node reboots under qarbctl alone: the last resort of health gives it quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_WAIT_FOR_ALL=1

scenario()
{
	scene_alone lab_witness_end TERM
	lab_power_off node1
	lab_power_on node1
	lab_cluster_start node1
	lab_demand 20 reported "health has a last resort" \
		lab_health_says node1 "NO QUORUM.*last resort.*qarbctl alone --others-are-off"
	lab_answers node1 0 'This node has quorum.*reboots before that, run this command again' "$LAB_QARBCTL" alone --others-are-off --yes
}
