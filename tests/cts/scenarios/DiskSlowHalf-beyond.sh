# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=DiskSlowHalf.sh
. "$LAB_TOP/tests/cts/scenarios/DiskSlowHalf.sh"
SCENARIO_TEXT="4 nodes with ffsplit, a node's disk is too slow for any lease: its partner, the DC, serves on after a split"
SCENARIO_KNOWN_FAULT="impaired-member fenced"
LAB_DC=node1
LAB_SERVICE_NEXT=node3

a_half_serves()
{
	half_is_fenced node3 node4 || { half_is_fenced node1 node2 && lab_service_runs node3; }
}

scenario()
{
	lab_expect service 'stop:node1?' 'start:node3?'
	split_beside_slow_node 1500
	lab_require 90 "one half has fenced the other, and serves" a_half_serves
}
