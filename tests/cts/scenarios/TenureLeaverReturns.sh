# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The heir is cut off, and the leaver boots with a witness that has no mark: its pledge binds it. Without that file, the service still never runs twice"
SCENARIO_SECONDS=400
scene_tenure_pair witness

scenario()
{
	scene_pair_is_ready
	lab_expect steady node1
	lab_power_off witness
	scene_tenure_by_pledge node1 node2
	lab_isolate node1
	lab_witness_boot witness
	lab_expect novote node2
	lab_start_into node2 2
	sleep "$SCENE_BEYOND_LEASE_S"

	# node2 is restored from a backup.
	lab_power_off node2
	lab_expect mayvote node2
	lab_expect unsteady node1
	lab_power_on node2
	lab_in node2 rm "$LAB_PLEDGE"
	scene_only_fencing_separates
}

scenario_audit() { scene_audit_except overlap; }
