# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd and the mode sync, the winner of a split keeps the vote when its heuristic fails later, as with corosync-qdevice"
lab_checked_pair qnetd "/usr/bin/test ! -e /run/broken"
LAB_DEVICE_LINES=${LAB_DEVICE_LINES/mode: on/$'mode: sync\ninterval: 2000'}

scenario()
{
	scene_both_vote
	lab_in node1 touch /run/broken
	lab_require 20 "node1 is not fit" lab_is_unfit node1
	lab_expect steady node2
	lab_cut node1 node2
	lab_demand 40 voting "node2 wins" lab_alone_with node2 1
	lab_in node1 rm /run/broken
	lab_in node2 touch /run/broken
	lab_require 20 "node1 is fit" lab_is_fit node1
	lab_require 20 "node2 is not fit" lab_is_unfit node2
	sleep 2
	lab_expect voting node2
}
