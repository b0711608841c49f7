# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off from its peer and the qnetd while Pacemaker starts on that peer: it is fenced before the peer serves"
lab_qnetd_pair

scenario_audit() { scene_audit_except service; }

scenario()
{
	scene_both_vote
	scene_cut_in_join node2
}
