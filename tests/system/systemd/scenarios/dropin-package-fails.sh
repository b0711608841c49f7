# SPDX-License-Identifier: GPL-2.0-or-later
#
# If qarbd cannot vote, or the node needs the vote, the package qarb-qdevice leaves the node with corosync-qdevice.
# Needs: own-cluster packages

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

nssdb=/etc/corosync/qdevice/net/nssdb
sandbox=/etc/systemd/system/qarbd.service.d/lab.conf

unit() { on "$1" systemctl "$2" corosync-qdevice; }
package_says() { install_package "$1" | grep -F "$2"; }
is_switched_off() { ! unit "$1" cat | grep standin; }

# declines NODE TEXT
declines() {
	local pid
	pid=$(main_pid "$1" corosync-qdevice)
	step "the package says '$2' on $1" package_says "$@"
	step "corosync-qdevice has gone on" test "$pid" = "$(main_pid "$1" corosync-qdevice)"
	step "it votes" stock_votes "$1"
	step "a restart would not start qarbd" is_switched_off "$1"
	step "the package is removed" remove_package "$1"
}

break_qarbd() { printf '%s\n' '[Service]' "${@:2}" | on "$1" sh -c "mkdir -p ${sandbox%/*} && cat >$sandbox"; }
repair_qarbd() { on "$1" sh -c "rm $sandbox && systemctl daemon-reload"; }

make_pcs_pair
serve_on node1

step "node1 has its certificates elsewhere" on node1 sh -c "mv $nssdb $nssdb.own &&
	echo 'COROSYNC_QDEVICE_OPTIONS=\"-S net_nss_db_dir=$nssdb.own\"' >/etc/default/corosync-qdevice"
step "corosync-qdevice restarts" unit node1 restart
step "it votes" within 60 stock_votes node1
step "they get lost" on node1 mv $nssdb.own $nssdb.lost
declines node1 "could not use the qnetd: $nssdb.own"
step "they are back" on node1 mv $nssdb.lost $nssdb.own

step "qarbd will lack the certificates on node1" break_qarbd node1 InaccessiblePaths=$nssdb.own
declines node1 "could not use the qnetd: $nssdb.own"

# The rehearsal does not run the programs of a unit, and a stopped node is not rehearsed.
step "qarbd will not run on node1" break_qarbd node1 Type=simple ExecStart= 'ExecStart=/bin/sleep infinity'
step "it will lack the network on node2" break_qarbd node2 RestrictAddressFamilies= RestrictAddressFamilies=AF_UNIX
step "the device of node2 is stopped" unit node2 stop
step "node2 gets the package" install_package node2
step "its device starts" unit node2 start
step "the package goes back on node1" package_says node1 'qarbd got NO vote'
step "corosync-qdevice votes there as soon as that ends" stock_votes node1
step "the log names the cause" logged node1 corosync-qdevice 'qarbd is not running'
step "node2 goes back, too" within 15 stock_votes node2
step "a restart would not start qarbd" both is_switched_off
step "the cause is removed" both repair_qarbd
step "the package is removed" both remove_package
steady

step "node2 stops its cluster" on node2 systemctl stop pacemaker corosync
step "node1 is alone" within 60 eval "on node1 corosync-quorumtool -s | grep '^Nodes: *1'"
declines node1 "needs the device's vote now"
step "node1 gets the package again" install_package node1

step "the stopped node gets the package" install_package node2
step "it starts" on node2 systemctl start corosync corosync-qdevice pacemaker
step "qarbd votes there" within 60 qarbd_votes node2
step "its trial has ended" within 10 on node2 test ! -e /var/lib/qarb/on-trial
step "Pacemaker has both nodes" within 120 pacemaker_is_ready
step "the advice of the package works on node1" change setup
step "qarbd votes on both nodes" both qarbd_votes
step "node1 has never lost quorum" kept_quorum node1
undisturbed

step "both nodes lose the package" both remove_package
step "they stop Pacemaker" both on systemctl stop pacemaker
step "they stop corosync" both on systemctl stop corosync
step "node1 gets the package" install_package node1
step "it starts alone" on node1 systemctl start corosync corosync-qdevice
step "qarbd votes, because Pacemaker would fence first" within 60 qarbd_votes node1
step "its trial has ended" within 10 on node1 test ! -e /var/lib/qarb/on-trial
