# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034
SCENARIO_TEXT="The idle node could not take over, for reasons that the CIB does not show: qarbctl health on the serving node names each"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

# without_file PATH PATTERN
without_file()
{
	lab_in node2 mount --bind /dev/null "$1"
	scene_health "$2" node1
	lab_in node2 umount --lazy "$1"
}

scenario()
{
	scene_bridges
	scene_both_vote
	lab_expect steady node1 node2
	scene_health ': HEALTHY .*survives one of: the loss of node1 or node2' node1
	without_file /usr/lib/ocf/resource.d/qarbtest/stamp \
		'UNPROTECTED.* problem: without node1, service would stay down: service is not installed on node2'
	lab_in node2 sed -i '$a }' /etc/corosync/corosync.conf
	scene_health "AT RISK.* problem: node2 reports: qarbd would refuse .* do: run 'qarbctl health' on node2" node1
	lab_in node2 sed -i '$d' /etc/corosync/corosync.conf
	scene_health ': HEALTHY .*survives one of: the loss of node1 or node2' node1
	lab_signal node2 STOP pacemaker-fenced
	lab_answers node1 11 'not known whether node2 could take over' "$LAB_QARBCTL" health --check
	lab_signal node2 CONT pacemaker-fenced
	lab_signal node2 TERM qarb-fence-bridge
	scene_health 'AT RISK.* problem: node2 was not checked' node1
	lab_answers node1 0 'HEALTHY.*accepted: node2 was not checked' "$LAB_QARBCTL" health --wait=60 --accept=bridge-unreached
}
