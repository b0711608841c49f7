# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="In a mixed pair with a file tuned for a fast failover, the node with qarbd dies: the node with corosync-qdevice keeps quorum"
lab_qnetd_pair
lab_qnetd_tuned
LAB_NET_QARBD=node2
LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

scenario()
{
	# If qarbd logs in first, it needs 13 s in one ring to recognise its peer, and to change to lms.
	lab_require 45 "node1 has the vote" lab_votes node1
	scene_both_vote
	# qarbd needs some seconds to find out which client its peer runs.
	sleep 10
	lab_expect steady node1
	scene_goes_on node1 60 lab_power_off node2
}
