# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Only qarbd hangs on the serving node: it is not evicted, whether the other node could take over or not"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EVICT_AFTER=10000

# stays_with COMMAND...
stays_with()
{
	lab_in node2 "$@" >/dev/null
	sleep 2
	scene_spared 5 node2 "Pacemaker has not lost the node"
}

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_daemon_signal node1 STOP
	scene_nobody_evicted 2
	scene_spared 10 node2 "Pacemaker has not lost the node"
	[[ $(lab_in node2 "$LAB_QARBCTL" health) != *"be fenced"* ]] || lab_blame reported "health announces a fencing"
	stays_with attrd_updater --name "fail-count-service#start_0" --update INFINITY
	stays_with crm_resource --ban --quiet --resource service --node node2
	stays_with crm_standby --node node2 --update on
	lab_daemon_signal node1 CONT
	lab_require 30 "node1 has the vote again" lab_votes node1
}
