# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node is cut off, its fencing is slow, and its qarbd is stopped before the next ring: corosync does not wait 30 s for it"
lab_qnetd_pair
# shellcheck source=tests/cts/lab/bad-fencing.sh
. "$LAB_HOME/bad-fencing.sh"

scene_after_cut()
{
	sleep 2
	lab_device_stop node1
}

scenario() { scene_slow_fencing; }
