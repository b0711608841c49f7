# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process of qarbd is killed on the sole survivor, which keeps quorum"
LAB_DEVICE=qarb

scenario()
{
	local name
	scene_sole
	lab_expect casting node1
	for name in qarbd-{decider,voter,disk0,service}; do
		scene_kill node1 "$name"
		sleep 3
	done
	lab_expect voting node1
}
