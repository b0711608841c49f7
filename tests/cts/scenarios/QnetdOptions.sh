# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd takes the directory, the nickname and the server's name from the options -S of corosync-qdevice"
lab_qnetd_pair
LAB_NET_TLS=on LAB_PACEMAKER=no LAB_FENCING=no LAB_BRIDGE=no

# use_own_names NODE DIRECTORY-OF-THE-OPTIONS
use_own_names()
{
	lab_in "$1" sh -e -c "mv $QDEVICE_NSSDB '/etc/own db'
		certutil --rename -d '/etc/own db' -n 'Cluster Cert' --new-n 'Our; Cert'
		rm -f /etc/default/corosync-qdevice
		mkdir -p $2
		cat >$2/corosync-qdevice" <<-'END'
		COROSYNC_QDEVICE_OPTIONS="-d -S 'net_nss_db_dir=sql:/etc/own db,net_nss_qnetd_cn=third.example.org' \
		    -S net_nss_client_cert_nickname='Our; Cert'"
	END
}

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2
	lab_qnetd_recertify third.example.org
	scene_health "a certificate keeps .* not for the name 'Qnetd Server'" node1 node2
	use_own_names node1 /etc/default
	use_own_names node2 /etc/sysconfig
	scene_health ': HEALTHY' node1 node2
	lab_answers node1 0 'TLS active:.*Yes .client certificate sent' corosync-qdevice-tool -sv
	lab_answers node1 0 'Poll timer running:.Yes .cast vote' corosync-qdevice-tool -sv
}
