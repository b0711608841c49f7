# SPDX-License-Identifier: GPL-2.0-or-later
#
# Packages that are added or removed at a bad moment take no vote away, and do not undo `qarbctl setup`.
# Needs: own-cluster packages

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

removal_is_refused() { ! told on node1 dpkg --purge qarb; }

make_pcs_pair
serve_on node1
step "both nodes get qarb" both on sh -c 'cd ~/packages && dpkg --install ./qarb_*.deb ./qarb-pacemaker_*.deb'
step "qarbd takes over" change setup

step "node2 stops its cluster" on node2 systemctl stop pacemaker corosync qarbd
step "node1 is alone" within 60 eval "on node1 corosync-quorumtool -s | grep '^Nodes: *1'"
step "no package needs qarb" told on node1 dpkg --purge qarb-pacemaker
step "the last node keeps qarb" removal_is_refused
step "qarbd still votes" qarbd_votes node1

step "the stopped node gets qarb-qdevice" install_package node2
step "its qarbd is not on trial" on node2 test ! -e /var/lib/qarb/on-trial
step "node2 starts without the unit of the device" on node2 systemctl start pacemaker
step "qarbd votes there" within 60 qarbd_votes node2
step "now qarb can be removed" told on node1 dpkg --purge qarb
step "corosync-qdevice returns" within 60 stock_votes node1
step "node2 loses qarb-qdevice" remove_package node2
step "corosync-qdevice returns there, too" within 60 stock_votes node2
step "qarbd no longer starts with corosync" not on node2 systemctl is-enabled qarbd
step "node1 has never lost quorum" kept_quorum node1
undisturbed
