# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each process that the vote needs hangs on the sole survivor: the supervisor replaces it, and the node keeps quorum"
LAB_DEVICE=qarb
LAB_DISK=witness

scenario()
{
	scene_sole
	lab_demand 10 grace "node1 has a grace" scene_has_grace node1
	scene_sole_hangs
}
