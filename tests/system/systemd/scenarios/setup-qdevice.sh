# SPDX-License-Identifier: GPL-2.0-or-later
#
# From corosync-qdevice to the vote with two commands. Then the cluster's tool stops and starts the cluster with qarbd.
# Needs: no-device

. "${here:?}/lab/change.sh"

not_running() { ! on "$1" pgrep -x "$2"; }
not_failed() { ! on "$1" systemctl is-failed "${@:2}"; }

step "the cluster has corosync-qdevice" add_qdevice
step "a new record of quorum begins" both forget_quorum
undisturbed
step "the witness gets its command" add_witness arbiter
step "a node gets its command" typed doc/arbiters/witness.md '^qarbctl setup witness:'
arrived arbiter.example.org
step "corosync-qdevice has ended" both not_running corosync-qdevic
step "corosync-qnetd stops" on arbiter systemctl stop corosync-qnetd
restart_cluster
step "corosync-qdevice has not come back" both not_running corosync-qdevic
step "no unit has failed" both not_failed corosync-qdevice qarbd qarb-fence-bridge
