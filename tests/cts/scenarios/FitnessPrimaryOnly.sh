# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A heuristic of corosync-qdevice passes only on the primary: the standby keeps its vote, and its quorum when the primary dies"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_QARB="heuristics {
    exec_primary {
        program: /bin/grep -x node1 /proc/sys/kernel/hostname
        interval_ms: 30000
    }
}"

scenario()
{
	lab_require 20 "node2 is not fit" lab_shown_unfit node1 node2
	lab_require 20 "node1 is fit" lab_is_fit node1
	scene_both_vote
	lab_expect steady node2
	sleep 2
	lab_power_off node1
	lab_require 40 "node2 is alone and has the vote" scene_alone_with_vote node2
	lab_expect voting node2
}
