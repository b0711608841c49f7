# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on a node whose service is not managed: it is not evicted, and goes on serving"
lab_evicting_pair

scenario()
{
	scene_second_service
	lab_in node2 crm_resource --resource service --meta --set-parameter is-managed --parameter-value false >/dev/null
	lab_in node2 crm_resource --wait --timeout 30s
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node1 STOP
	scene_hang_spared node2 node1 "could not run on another node"
	scene_hang_ends node2 node1
}
