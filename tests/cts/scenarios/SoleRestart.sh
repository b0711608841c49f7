# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is stopped and started four times on the sole survivor, quickly and slowly: it keeps quorum"
LAB_DEVICE=qarb

scenario()
{
	local seconds
	scene_sole
	lab_demand 10 grace "node1 has a grace" scene_has_grace node1
	for seconds in 0 3 0 3; do
		scene_restart node1 TERM "$seconds"
		sleep 3
	done
	sleep 6
	lab_expect voting node1
}
