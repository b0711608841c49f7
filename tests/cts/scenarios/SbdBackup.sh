# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Beside sbd without a disk, a backup freezes the system disk of the serving node while health runs: no controller is asked, and no node is reset"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_DISK=witness
LAB_REBOOTS=yes
LAB_SBD_SECONDS=5
LAB_DC=node2
lab_sbd_only

scenario_boot() { lab_system_disk node1; }

questions() { lab_in "$1" grep -c 'Current ping state' /var/log/pacemaker/pacemaker.log || :; }
has_judged_load() { lab_in "$1" grep -q 'New throttle mode: negligible' /var/log/pacemaker/pacemaker.log; }

scenario()
{
	local before
	scene_bridges
	# The controller logs its first judgement of the load, and a high load every 30 s. That write would hang, too.
	lab_in node2 crm_attribute --name load-threshold --update 10000%
	lab_require 75 "the controller of node1 has judged the load" has_judged_load node1
	lab_in node2 crm_resource --wait --timeout 30s
	sleep 8 # Pacemaker logs a comparison of the CIBs 5 s after its last change
	before=$(questions node1)
	lab_expect steady node1 node2
	lab_expect service
	lab_system_stall node1 30
	lab_in node2 "$LAB_QARBCTL" health >/dev/null || :
	lab_in node2 "$LAB_QARBCTL" status --output-as=prometheus >/dev/null
	! lab_wait 35 lab_ended_by_itself node1 || lab_blame reset "sbd has reset node1"
	[[ $(questions node1) == "$before" ]] || lab_blame asked "the controller of node1 was asked"
	lab_answers node2 0 "not when Pacemaker hangs: sbd" "$LAB_QARBCTL" status --verbose
	lab_answers node2 1 "no node can be evicted: sbd" "$LAB_QARBCTL" drill hang node1
}
