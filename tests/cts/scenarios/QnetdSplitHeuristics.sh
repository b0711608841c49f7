# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, a heuristic of corosync-qdevice that begins to fail with the split decides it against tie_breaker"
lab_qnetd_pair
LAB_SERVICE_NODE=node2 LAB_TIE=1
LAB_DEVICE_LINES='heuristics {
    mode: sync
    exec_cable: /usr/bin/test ! -e "/run/cable pulled"
}'

scenario()
{
	scene_both_vote
	lab_expect service
	lab_in node1 touch "/run/cable pulled"
	scene_qnetd_split node2 node1
}
