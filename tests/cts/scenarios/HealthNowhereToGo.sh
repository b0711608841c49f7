# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The only disk fails for both nodes, and then qarbd ends on the serving one: ocf:qarb:health leaves the service alone"
LAB_DEVICE=qarb
LAB_DISK=faulty
LAB_QARB="evict: off"

scenario()
{
	scene_both_vote
	scene_health_watched migrate-on-red
	lab_expect steady node1 node2
	lab_disk_fail node2
	lab_require 30 "node2 is red" lab_attribute_is node1 node2 '#health-qarb' red
	lab_disk_fail node1
	lab_require 60 "node1 has lost the disk" lab_attribute_is node1 node1 qarb-arbiters 0
	lab_require 30 "node2 is yellow" lab_attribute_is node1 node2 '#health-qarb' yellow
	lab_daemon_signal node1 KILL
	sleep 6
	lab_attribute_is node1 node1 '#health-qarb' yellow || lab_blame health "node1 is not yellow"
}
