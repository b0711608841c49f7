# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from everything while Pacemaker starts on both other nodes: it is fenced first, and once"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_NODES=3

scenario()
{
	scene_all_may_wait
	lab_in node1 crm_attribute --node node3 --name standby --update on
	scene_fenced_in_join 15s node2 node3
}
