# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node loses both disks, and its Pacemaker hangs until the eviction has begun: sbd resets it before the peer serves"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_DC=node2
lab_sbd_with_disk
# The hang alone must not reset the node.
LAB_SBD_SECONDS=25

scenario()
{
	scene_bridges
	lab_expect steady node2
	lab_expect mayexpel node1
	lab_expect service start:node2
	lab_disk_fail node1@sbd
	lab_disk_fail node1
	lab_pacemaker_signal node1 STOP
	lab_demand 60 asked "the fencer is asked for node1" lab_was_requested node1
	lab_pacemaker_signal node1 CONT
	lab_require 150 "node2 serves" lab_service_runs node2
}
