# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Two of four nodes lose the disk, and only they may run the service: the serving one is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_NODES=4
LAB_DISK=faulty
LAB_EVICT_AFTER=10000
LAB_QARB="workload: auto"
LAB_SERVICE_NODE=node3

scenario()
{
	local n
	scene_second_service
	lab_in node1 crm_resource --ban --resource other --node node4 >/dev/null
	for n in node1 node2; do
		lab_in node1 crm_resource --ban --resource service --node "$n" >/dev/null
	done
	lab_require 10 "node1 knows the weight" lab_slot_weighs node1 node4 0
	lab_expect steady node1 node2
	lab_disk_fail node3
	lab_disk_fail node4
	lab_wait 25 lab_was_requested node3 || :
	! lab_was_requested node3 || lab_blame asked "the fencer was asked for node3"
	lab_service_runs node3 || lab_blame service "node3 does not serve any more"
}
