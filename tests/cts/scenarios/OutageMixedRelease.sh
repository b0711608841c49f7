# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from the witness and a peer with release 0.4.0: it gives up before a starting Pacemaker would serve"
# The earlier release is built first.
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_EARLIER=ab815d7c
LAB_EARLIER_NODES=node2

scenario()
{
	scene_both_vote
	lab_require 20 "node1 has the long wait" scene_has_long_wait node1
	scene_gives_up_unfenced
}
