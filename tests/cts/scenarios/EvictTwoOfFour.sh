# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Two of four nodes lose the disk, and each runs the other's fence device: the service is away for at most 15 s"
SCENARIO_ALONE=yes # a busy machine delays the fence agent
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=4
LAB_DISK=faulty
LAB_EVICT_AFTER=10000
LAB_QARB="workload: auto"
LAB_DC=node3
LAB_SERVICE_NODE=node3
LAB_SERVICE_NEXT=node2

# The DC is fenced within a second of learning that node4 was, and may not have recorded that. The next DC then repeats it.
scenario_audit() { scene_audit_except 'fenced: node4 was fenced 2 times'; }

scenario()
{
	scene_bridges
	lab_place_device node3 node4
	lab_place_device node4 node3
	lab_require 10 "node1 knows the weight" lab_slot_weighs node1 node3 1
	lab_expect steady node1 node2
	lab_expect fenced node3 node4
	lab_expect service stop:node3? start:node2
	lab_disk_fail node3
	lab_disk_fail node4
	scene_serves_within 15000 node2 "node3 (service stop|power off)"
	scene_asked_once node3 node4
}
