# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of four nodes have lost a split and rebooted: the winners keep quorum and service while the witness is away"
LAB_NODES=4
lab_as_set_up
LAB_QARB="cold_start: last"

scenario()
{
	scene_all_may_wait
	scene_split_many 1,2 3,4
	scene_is_rebooted node3
	scene_is_rebooted node4
	lab_expect novote node3 node4
	lab_start_below_pacemaker node3 node4
	lab_demand 45 novote "status on node3 names cold_start" scene_waits_for_others node3
	sleep 12
	lab_expect casting node1 node2
	lab_witness_restart KILL 6
	sleep 3
}
