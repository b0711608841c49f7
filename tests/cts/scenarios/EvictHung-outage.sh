# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on the serving node, and then the witness dies. The other node still has the vote, but would lose it: it evicts nobody"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=witness
LAB_QARB="outage_ms: 180000"

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node1 STOP
	lab_power_off witness
	scene_hang_spared node2 node1 "would lose quorum"
	scene_hang_ends node2 node1
}
