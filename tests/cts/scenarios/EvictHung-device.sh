# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="All but corosync hangs on the DC, which serves and runs its own fence device: the fencer does not wait for it"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DC=node1

scenario()
{
	scene_bridges
	lab_place_device node1 node1
	scene_hung_replaced lab_hang node1
}
