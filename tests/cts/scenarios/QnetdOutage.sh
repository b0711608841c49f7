# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The last node serves while its qnetd is killed for 12 s, and then cut off for 25 s"
lab_qnetd_pair

scenario()
{
	scene_sole
	sleep 3
	lab_expect casting node1
	lab_qnetd_restart KILL 12
	sleep 4
	lab_isolate qnetd
	sleep 25
	lab_heal
	sleep 8
	lab_expect voting node1
}
