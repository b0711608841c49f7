# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A fence device without a monitor stops answering: qarbctl health withdraws its promise, and names the device when the trial has ended"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_health ': HEALTHY survives' node1
	lab_bmc_fail node1
	lab_answers node1 0 '(not checked|does not survive): +the loss of node1' "$LAB_QARBCTL" health
	lab_demand 90 reported "health names the device" lab_health_says node1 'node2 could not fence node1: fence-node1'
	lab_bmc_repair node1
	scene_health ': HEALTHY survives' node1
}
