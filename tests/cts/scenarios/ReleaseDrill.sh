# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Beside a node of the previous release, which evicts sooner, qarbctl drill arbiter runs twice on the serving node: nobody is evicted"
SCENARIO_SECONDS=600
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_EARLIER=$LAB_PREVIOUS_RELEASE

scenario_prepare() { lab_earlier_build; }
scenario_boot() { lab_install node2 earlier; }

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_expect service
	for _ in 1 2; do
		scene_health ': HEALTHY' node1
		lab_answers node1 0 'as expected' "$LAB_QARBCTL" drill --yes arbiter
		! lab_was_requested node1 || lab_blame asked "the fencer was asked for node1"
	done
}
