# SPDX-License-Identifier: GPL-2.0-or-later
#
# remove brings corosync-qdevice back while the qnetd is down, and on the last node without a loss of quorum.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"

step "the cluster has corosync-qdevice" add_qdevice
serve_on node1
step "a new record of quorum begins" both forget_quorum
remember_before_setup
step "qarbd takes over" change setup
step "the qnetd stops" on arbiter systemctl stop corosync-qnetd
step "remove goes back" prints 'waits for the qnetd' change remove
step "the qnetd starts" on arbiter systemctl start corosync-qnetd
step "corosync-qdevice votes" within 60 both qnetd_votes

step "qarbd takes over again" change setup
step "node2 stops its cluster" on node2 sh -c 'systemctl stop pacemaker && systemctl stop corosync'
step "node1 is alone" within 60 prints '^Nodes: *1' on node1 corosync-quorumtool -s
step "remove goes back on node1" prints 'votes on this node' change remove
step "the vote outlasts the last one of qarbd" throughout 12 qnetd_votes node1
step "node2 starts" on node2 systemctl start corosync-qdevice pacemaker
step "its qarbd votes" within 60 votes node2
step "Pacemaker has both nodes" within 120 pacemaker_is_ready
step "remove goes back there" told on node2 qarbctl remove --yes
step "both nodes are as they were before the setup" within 15 as_before_setup
step "node1 has never lost quorum" kept_quorum node1
undisturbed
