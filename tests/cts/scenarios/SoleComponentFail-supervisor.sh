# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The supervisor is killed on the sole survivor, and qarbd starts again 2 s later: it keeps quorum"
LAB_DEVICE=qarb

scenario()
{
	scene_sole
	lab_demand 10 grace "node1 has a grace" scene_has_grace node1
	lab_expect casting node1
	scene_restart node1 KILL 2
	sleep 10
	lab_expect voting node1
}
