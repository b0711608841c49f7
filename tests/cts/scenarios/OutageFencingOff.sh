# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Fencing is switched off, and then a node is cut off from everything: it loses quorum with its next ring"
LAB_DEVICE=qarb
LAB_DISK=witness

has_short_wait() { [[ $(scene_device_ms node2 sync_timeout) == "$LAB_SYNC_TIMEOUT" ]]; }

scenario()
{
	scene_all_may_wait
	lab_expect steady node1
	lab_in node1 crm_attribute --name stonith-enabled --update false
	lab_demand 20 wait "node2 has taken the long wait back" has_short_wait
	lab_isolate node2
	lab_demand 15 wait "node2 has synchronised its own ring" lab_ring_is_active node2 2
	lab_demand 1 quorum "node2 has no quorum" lab_not_quorate node2
	lab_require 20 "node1 has the vote alone" scene_alone_with_vote node1
	lab_expect voting node1
}
