# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node dies under qarbctl alone, after its peer has joined: the peer keeps quorum"
SCENARIO_KNOWN_FAULT="alone-dies steady"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_alone_rejoined
	lab_expect steady node2
	lab_power_off node1
	lab_require 40 "node2 has quorum" lab_alone_with node2 1
}
