# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="After a power cut only one node starts, and the BMC of the other one stays dark: qarbctl health names the confirmation, and that starts the service"
# Each attempt on the BMC takes a minute, and Pacemaker awaits the one that runs during the confirmation.
SCENARIO_SECONDS=360
LAB_DEVICE=qarb
LAB_BRIDGE=yes

scenario()
{
	scene_bridges
	scene_both_vote
	lab_power_off_all node1 node2
	lab_bmc_fail node2
	lab_expect service start:node1
	lab_power_on node1
	lab_cluster_start node1
	lab_require 60 "node1 has the vote" lab_votes node1
	lab_demand 200 reported "health names the confirmation" lab_health_says node1 'do: .*stonith_admin --confirm node2'
	lab_in node1 stonith_admin --confirm node2
	lab_require 120 "node1 serves" lab_service_runs node1
}
