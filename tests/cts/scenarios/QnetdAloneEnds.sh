# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl alone outlasts a restart of qarbd, and ends when the peer and the qnetd are back, without a loss of quorum"
lab_qnetd_pair
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_BRIDGE=no

scenario()
{
	scene_alone lab_fault_signal qnetd TERM corosync-qnetd
	lab_expect steady node1
	lab_device_restart node1
	sleep 12
	scene_boot_and_join node2
	lab_qnetd_serve
	scene_decree_ends node1
	lab_demand 60 voting "node2 has the vote" lab_votes node2
	lab_demand 30 voting "node1 has the vote" lab_votes node1
	lab_expect voting node1 node2
}
