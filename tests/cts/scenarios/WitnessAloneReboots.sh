# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node dies under qarbctl alone, its peer takes over, and it boots behind a cut: only the peer has quorum"
SCENARIO_KNOWN_FAULT="alone-reboots overlap"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_alone_rejoined
	lab_power_off node1
	lab_require 40 "node2 has quorum" lab_alone_with node2 1
	lab_power_on node1
	lab_cut node1 node2
	lab_cluster_start node1
	sleep 5
}
