# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The holder is cut off from everything, the witness is restored without the mark, and the other node boots: the service never runs twice"
scene_tenure_pair witness

scenario()
{
	scene_pair_is_ready
	lab_witness_snapshot
	scene_tenure_by_mark
	lab_isolate node1
	lab_witness_restore
	scene_only_fencing_separates
}

scenario_audit() { scene_audit_except overlap; }
