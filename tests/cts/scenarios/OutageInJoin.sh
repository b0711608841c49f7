# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from everything while Pacemaker starts on its peer: it is fenced before that peer serves"
LAB_BRIDGE=yes
lab_as_set_up

scenario_audit() { scene_audit_except service; }

scenario()
{
	scene_all_may_wait
	scene_bridges
	scene_cut_in_join node2
}
