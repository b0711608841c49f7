# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The idle node stands still for 10 s while the other one lacks the witness: that one keeps quorum and service"
scene_fenced_pair witness

scenario()
{
	scene_pair_is_ready
	lab_expect steady node1
	# A pause beyond token + consensus counts as a death.
	lab_expect mayfence node2
	lab_cut node1 witness
	sleep 1
	lab_freeze node2
	sleep 10
	lab_thaw node2
	lab_heal
	sleep 15
	lab_expect voting node1
}
