# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The loser of a split has rebooted, and cold_start bars it: the winner keeps quorum and service while the witness is away"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_QARB="cold_start: last"

scenario()
{
	scene_split node1 node2
	lab_require 20 "node2 has power again" lab_has_power node2
	scene_starts_in_vain node2
	lab_expect casting node1
	lab_witness_restart KILL 6
	sleep 3
	lab_expect voting node1
}
