# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd and workload: auto, the serving node wins a split against tie_breaker"
lab_qnetd_pair
LAB_TIE=highest
LAB_QARB="workload: auto"

scenario()
{
	scene_both_vote
	scene_health 'HEALTHY.*node1 wins' node1 node2
	lab_expect service
	scene_qnetd_split node1 node2
}
