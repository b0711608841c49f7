# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="All but corosync hangs on the DC, which serves and runs its own fence device: it is replaced within 40 s"
SCENARIO_ALONE=yes # a busy machine delays the fence agent
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DC=node1

scenario()
{
	scene_bridges
	lab_place_device node1 node1
	scene_hung_replaced 40000
}
