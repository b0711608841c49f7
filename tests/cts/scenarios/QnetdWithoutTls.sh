# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Nodes with certificates twice take no vote from a qnetd without TLS, and say why. They take it without certificates, or with tls: off"
lab_qnetd_pair
LAB_NET_TLS=on LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

lacks_vote() { ! lab_votes "$1"; }

is_refused()
{
	local n
	LAB_NET_TLS=off lab_qnetd_restart TERM 0
	scene_health 'problem: .*it has no TLS, but this node has certificates.*net.tls' node1 node2
	for n in node1 node2; do
		lab_demand 20 novote "$n has no vote" lacks_vote "$n"
		lab_demand 10 logged "$n logs the cause" grep -q 'this node has certificates' "$LAB_DIR/$n/log/syslog"
	done
}

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2

	is_refused
	lab_qnetd_restart TERM 0
	lab_demand 20 back "node1 has the vote with TLS" lab_votes node1
	lab_demand 20 back "node2 has the vote with TLS" lab_votes node2

	is_refused
	lab_in node2 mv "$QDEVICE_NSSDB" "$QDEVICE_NSSDB.old"
	lab_demand 20 back "node2 has the vote without certificates" lab_votes node2
	LAB_NET_TLS=off lab_reload "tls: off"
	lab_demand 20 back "node1 has the vote with tls: off" lab_votes node1
}
