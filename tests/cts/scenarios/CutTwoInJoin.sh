# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off while Pacemaker starts on both other nodes: it is fenced before one of them serves"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_NODES=3
LAB_BRIDGE=yes

scenario_audit() { scene_audit_except service; }

scenario()
{
	scene_all_may_wait
	scene_cut_in_join node2 node3
}
