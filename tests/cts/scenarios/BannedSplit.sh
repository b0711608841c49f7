# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The service is banned from tie_breaker's node and the cable is cut: the other node goes on serving"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_SERVICE_NODE=node2

scenario()
{
	scene_bridges
	lab_in node2 crm_resource --ban --resource service --node node1 >/dev/null
	lab_demand 30 reported "node2 knows that node1 is banned" knows_ban
	lab_expect steady node2
	lab_expect fenced node1
	lab_cut node1 node2
	lab_demand 40 fenced "node1 is fenced" lab_was_fenced node1
	lab_expect voting node2
}

knows_ban() { [[ $(lab_in node2 "$LAB_QARBCTL" status --quick) == *'cannot run resources (banned)'* ]]; }
