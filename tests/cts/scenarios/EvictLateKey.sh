# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="With evict_cut_off: on, the serving node gets the new key of the witness late: it is not evicted"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=witness
LAB_EVICT_AFTER=10000
LAB_QARB="evict_cut_off: on"

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_answers witness 0 '' "$LAB_WITNESS" add lab
	lab_key_give lab node2
	lab_require 20 "node2 uses the new key" scene_logged node2 "uses the new key"
	lab_answers witness 0 '' "$LAB_WITNESS" revoke --old --force lab
	scene_spared 40 node2 "the node still responds"
	lab_key_give lab node1
	lab_require 40 "node1 has the vote again" lab_votes node1
}
