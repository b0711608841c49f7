# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Beside a node of the previous release, both keep the vote and nobody is evicted, until Pacemaker hangs on that node"
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=witness
LAB_EARLIER=$LAB_PREVIOUS_RELEASE

scenario_prepare() { lab_earlier_build; }
scenario_boot() { lab_install node1 earlier; }

scenario()
{
	scene_bridges
	lab_pacemaker_signal node2 STOP
	sleep 30
	lab_pacemaker_signal node2 CONT
	scene_nobody_evicted "$LAB_HANG_SECONDS"
	scene_health ': HEALTHY' node1 node2
	scene_hung_replaced lab_pacemaker_signal node1 STOP
}
