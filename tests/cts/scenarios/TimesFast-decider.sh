# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With the profile fast, the last node keeps its vote while its decider is restarted"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
lab_fast_times

scenario()
{
	scene_sole
	lab_expect casting node1
	scene_kill node1 qarbd-decider
	sleep 3
	lab_expect voting node1
}
