# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="Pacemaker hangs on the DC, which serves, and is then told to stop on the other node. No CIB shows that: still nobody is evicted"
lab_evicting_pair
LAB_DC=node1

scenario()
{
	scene_bridges
	lab_expect steady node1 node2
	lab_expect service
	lab_pacemaker_signal node1 STOP
	lab_signal node2 TERM pacemakerd
	scene_hang_spared node2 node1 "is stopping"
}
