# SPDX-License-Identifier: GPL-2.0-or-later
#
# setup and set try the heuristics, the certificates and the limits of the qnetd before their plan.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"

qnetd_has() { edit arbiter corosync-qnetd '[Service]' ExecStart= "ExecStart=/usr/bin/corosync-qnetd -f $*" && on arbiter systemctl restart corosync-qnetd; }
write_check() { printf '%s\n' '#!/bin/sh' "$2" | on "$1" install /dev/stdin /run/check; }

step "the cluster has corosync-qdevice" add_qdevice
step "a new record of quorum begins" both forget_quorum
step "the qnetd allows only long heartbeats" qnetd_has -S heartbeat_interval_min=9000
step "setup refuses" refuses 'heartbeat_interval_min' setup
step "it allows that of corosync-qdevice" qnetd_has -S heartbeat_interval_min=8000
step "a dry run passes" change setup --dry-run
step "it has its usual limits" qnetd_has

step "the cluster uses TLS" both on sed -i 's/tls: off/tls: required/' "${conf:?}"
step "corosync reloads" on node1 corosync-cfgtool -R
step "node1 has a certificate for another name" certify node1 other
step "setup refuses" refuses "node1: .*does not accept this node's certificate" setup
step "node1 has the right one" certify node1 lab
step "setup names the missing one of node2" refuses "node2: .*$nssdb" setup
step "node2 gets one" certify node2 lab

step "a check reads /tmp" both write_check 'test -e /tmp/primary'
step "it is a heuristic" add_to 'model: net' 'heuristics {\nmode: sync\nexec_primary: /run/check\n}'
step "the unit on node2 shares /tmp" edit node2 corosync-qdevice '[Service]' PrivateTmp=no
step "the check passes there" on node2 touch /tmp/primary
step "setup refuses" refuses 'node2: heuristic exec_primary passes under corosync-qdevice, but not' setup
step "qarbd gets the same setting" edit node2 qarbd '[Service]' PrivateTmp=no
step "the check takes 3 s" both write_check 'sleep 3; test -e /tmp/primary'
step "corosync-qdevice allows it only 2 s" add_to 'model: net' 'sync_timeout: 4000'
step "setup refuses" refuses 'node2: heuristic exec_primary fails under corosync-qdevice, but not' setup
step "it allows 15 s again" both on sed -i /sync_timeout/d "$conf"
step "corosync reloads" on node1 corosync-cfgtool -R
step "setup works, and shows its time" prints 'node2: check exec_primary passes in [0-9]\{4,\} ms' change setup --verbose
step "it passes under qarbd" within 30 prints 'this node is fit' on node2 qarbctl heuristics

step "the check is quick again" both write_check true
step "node1 has a program that qarbd cannot see" on node1 cp /run/check /tmp/check
step "set refuses it" refuses 'node1: check own: /tmp/check: cannot be run' set heuristics.own.program=/tmp/check
step "node2 loses its certificates" on node2 mv $nssdb $nssdb.lost
step "remove refuses" refuses 'node2: corosync-qdevice could not use the qnetd' remove
step "they are back" on node2 mv $nssdb.lost $nssdb
step "remove goes back" prints 'votes on all nodes' change remove
step "the files are removed" both on rm -rf /tmp/check /tmp/primary $nssdb
step "the edits are removed" eval 'both unedit && unedit arbiter'
steady
