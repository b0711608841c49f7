# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is restarted, as by its systemd unit, on each of two survivors of three: both keep their quorum"
LAB_DEVICE=qarb
LAB_NODES=3

scenario()
{
	local n
	lab_expect steady node1 node2
	scene_two_of_three
	for n in node1 node2; do
		lab_demand 20 grace "$n has a grace" scene_has_grace "$n"
		sleep 1
		lab_announce_restart "$n"
		scene_restart "$n" TERM 0
		sleep 12
	done
	lab_expect voting node1 node2
}
