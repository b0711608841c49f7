# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# A stock corosync-qnetd on a third machine, for LAB_DEVICE=net. The nodes run corosync-qdevice, except for those of
# LAB_NET_QARBD, which run qarbd on the same corosync.conf.

QNETD_NSSDB=/etc/corosync/qnetd/nssdb
QDEVICE_NSSDB=/etc/corosync/qdevice/net/nssdb

# Which kind of client a node runs, in the words of LAB_DEVICE: lab_client_of NODE
lab_client_of()
{
	if [[ $LAB_DEVICE == net && " ${LAB_NET_QARBD//,/ } " == *" $1 "* ]]; then
		echo qarb
	else
		echo "$LAB_DEVICE"
	fi
}

# A pair with qarbd on both nodes, corosync's default times, and a file as pcs writes it. Call this where a scenario
# sets its variables.
# shellcheck disable=SC2034
lab_qnetd_pair()
{
	LAB_DEVICE=net LAB_NET_QARBD="node1 node2" LAB_NET_ALGORITHM=ffsplit LAB_BRIDGE=yes
	LAB_SYNC_TIMEOUT=
}

# After lab_qnetd_pair: the settings of QnetdDiesAndReturns, which a user chose for a fast failover.
# shellcheck disable=SC2034
lab_qnetd_tuned()
{
	LAB_TOKEN=1000 LAB_TOTEM="    heartbeat_failures_allowed: 3" LAB_TIMEOUT=500 LAB_SYNC_TIMEOUT=3000
	LAB_NET_ALGORITHM=lms LAB_QNETD_OPTIONS="-S heartbeat_interval_min=200"
	LAB_QDEVICE_OPTIONS="-S net_heartbeat_interval_min=200"
}

lab_qnetd_serves() { lab_in qnetd ss -Hltn 'sport = :5403' | grep -q LISTEN; }

# Start the server on its machine, which has power.
lab_qnetd_serve()
{
	# shellcheck disable=SC2086
	lab_bg qnetd qnetd.out corosync-qnetd -f -s "${LAB_NET_TLS/required/req}" $LAB_QNETD_OPTIONS
	lab_stamp qnetd server start
	lab_require 30 "the qnetd listens" lab_qnetd_serves
}

lab_qnetd_start()
{
	lab_stamp lab has-qnetd
	lab_power_on qnetd
	[[ $LAB_NET_TLS == off ]] || lab_qnetd_certificates
	lab_qnetd_serve
}

# The steps of corosync-qdevice-net-certutil(8), which pcs and crmsh also take. node1 makes the request.
# The other nodes get a copy of its database, which is much quicker than an import on each.
lab_qnetd_certificates()
{
	local n
	{
		lab_in qnetd sh -e -c "rm -rf $QNETD_NSSDB
			corosync-qnetd-certutil -i
			cp $QNETD_NSSDB/qnetd-cacert.crt /run/lab"
		lab_in node1 sh -e -c "rm -rf $QDEVICE_NSSDB
			corosync-qdevice-net-certutil -i -c /run/lab/qnetd-cacert.crt"
		lab_in node1 sh -e -c "corosync-qdevice-net-certutil -r -n lab
			cp $QDEVICE_NSSDB/*.crq /run/lab/cluster.crq"
		lab_in qnetd sh -e -c "corosync-qnetd-certutil -s -c /run/lab/cluster.crq -n lab
			cp $QNETD_NSSDB/cluster-lab.crt /run/lab"
		lab_in node1 sh -e -c "corosync-qdevice-net-certutil -M -c /run/lab/cluster-lab.crt
			cp $QDEVICE_NSSDB/*.p12 /run/lab/cluster.p12"
		for n in $(lab_node_names); do
			[[ $n == node1 ]] || lab_in node1 tar -c -C "$QDEVICE_NSSDB" . |
				lab_in "$n" sh -e -c "rm -rf $QDEVICE_NSSDB; mkdir -p $QDEVICE_NSSDB; tar -x -C $QDEVICE_NSSDB"
		done
	} >>"$LAB_DIR/log/certutil.log" 2>&1
}

# Replace the server's certificate by one of the same authority: lab_qnetd_recertify NAME [OPTION-OF-CERTUTIL]...
lab_qnetd_recertify()
{
	local own=(-d "$QNETD_NSSDB" -f "$QNETD_NSSDB/pwdfile.txt" -n 'QNetd Cert')
	{
		lab_in qnetd certutil -F "${own[@]}"
		lab_in qnetd certutil -S "${own[@]}" -z "$QNETD_NSSDB/noise.txt" -c 'QNet CA' -t u,u,u -s "CN=$1" "${@:2}"
	} >>"$LAB_DIR/log/certutil.log" 2>&1
	lab_qnetd_restart TERM 0
}

# End the server with a signal, and start it again after some seconds: lab_qnetd_restart SIGNAL SECONDS
lab_qnetd_restart()
{
	lab_fault_signal qnetd "$1" corosync-qnetd
	lab_require 10 "the qnetd ends" lab_not_running qnetd corosync-qnetd
	sleep "$2"
	lab_qnetd_serve
}

# Kill corosync-qdevice, or every process of qarbd.
lab_client_kill()
{
	# qarbd has several processes. They may end with the first one, before they get the signal.
	# shellcheck disable=SC2016
	lab_in "$1" sh -c 'pids=$(pgrep "^(qarbd|corosync-qdevic)") || exit 1; kill -KILL $pids 2>/dev/null || :'
}

# The pair is cut apart, and this node must win: scene_qnetd_split WINNER LOSER
scene_qnetd_split()
{
	lab_expect steady "$1"
	lab_expect fenced "$2"
	lab_cut node1 node2
	lab_require 40 "$2 is fenced" lab_was_fenced "$2"
	lab_require 20 "$1 serves" lab_service_runs "$1"
	lab_expect voting "$1"
}

lab_counted_times_are()
{
	[[ $(lab_in "$1" corosync-cmapctl -g quorum.device.sync_timeout) == *"= $2" ]]
}
