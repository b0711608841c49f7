# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node loses the witness for good, and keeps quorum while its qarbd is killed, restarted, reloaded and paused"
scene_tenure_pair witness

scenario()
{
	scene_pair_is_ready
	scene_tenure_by_mark
	lab_power_off witness
	scene_holder_needs_no_arbiter
	lab_expect voting node1
}
