# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Each way in which a node fails to use its qnetd has its cause and its remedy in health, and the vote returns without a restart"
lab_qnetd_pair
LAB_NET_TLS=on LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

votes_return()
{
	lab_demand 20 back "node1 has the vote again" lab_votes node1
	lab_demand 20 back "node2 has the vote again" lab_votes node2
}

# A connection that is made before that would still use TLS, and go on working.
both_have_reloaded()
{
	grep -q 'configuration reloaded' "$LAB_DIR/node1/log/syslog" &&
		grep -q 'configuration reloaded' "$LAB_DIR/node2/log/syslog"
}

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2

	lab_isolate qnetd
	scene_health 'problem: the qnetd on host [^ ]+ does not answer.* do: boot host' node1 node2
	lab_heal
	votes_return

	lab_fault_signal qnetd TERM corosync-qnetd
	scene_health 'problem: the qnetd on host [^ ]+ refuses connections.* do: .*systemctl start corosync-qnetd' node1 node2
	lab_in qnetd sh -e -c "mv $QNETD_NSSDB $QNETD_NSSDB.old; corosync-qnetd-certutil -i" >/dev/null 2>&1
	lab_qnetd_serve
	scene_health 'problem: a certificate keeps node1 from the qnetd.*set up anew' node1

	lab_in node2 mv "$QDEVICE_NSSDB" "$QDEVICE_NSSDB.old"
	lab_in qnetd sh -e -c "rm -r $QNETD_NSSDB; mv $QNETD_NSSDB.old $QNETD_NSSDB"
	lab_qnetd_restart TERM 0
	scene_health 'problem: a certificate keeps node2 from the qnetd.* do: .*copy /etc/corosync/qdevice' node2
	scene_health 'problem: node2 does not reach qnetd' node1
	lab_in node2 mv "$QDEVICE_NSSDB.old" "$QDEVICE_NSSDB"
	votes_return

	LAB_NET_TLS=off lab_reload "tls: off"
	lab_require 10 "both have the new file" both_have_reloaded
	LAB_NET_TLS=required lab_qnetd_restart TERM 0
	scene_health 'problem: the section net .* it requires TLS, but net.tls is off' node1 node2
	lab_reload "tls: on"
	votes_return
}
