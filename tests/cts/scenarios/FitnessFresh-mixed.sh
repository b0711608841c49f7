# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Beside corosync-qdevice with lms, qarbd reports the result of a ping from after the split, and loses without clients"
lab_checked_pair qnetd "$(lab_ping_of 4)" 15000
LAB_NET_QARBD=node1 LAB_NET_ALGORITHM=lms

scenario_boot() { lab_client_boot; }

scenario()
{
	lab_require 60 "the qnetd has let node2 in" lab_votes node2
	scene_clientless
}
