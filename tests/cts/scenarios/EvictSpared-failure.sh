# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node loses the quorum disk while the other has the fail count of a failed start: it is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=faulty
LAB_EVICT_AFTER=10000

scenario()
{
	scene_second_service
	lab_in node2 attrd_updater --name 'fail-count-service#start_0' --update INFINITY
	scene_without_successor 'UNPROTECTED.* without node1, service would stay down: service has failed on node2'
	lab_expect voting node2
}
