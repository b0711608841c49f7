# SPDX-License-Identifier: GPL-2.0-or-later
#
# The plan has a diff, a copy stays, and undo and remove return to two_node and to corosync-qdevice, byte for byte.
# Needs: no-device

. "${here:?}/lab/change.sh"

make_link() { on "$1" sh -c "mv ${conf:?} /srv/real.conf && chgrp haclient /srv/real.conf && ln -s /srv/real.conf $conf"; }
has_link() { [ "$(on "$1" readlink "$conf") $(on "$1" stat -c %G /srv/real.conf)" = '/srv/real.conf haclient' ]; }
remove_link() { on "$1" sh -c "rm $conf && mv /srv/real.conf $conf && chgrp root $conf"; }
has_copy() { on "$1" sh -c "grep -l 'model: net' /var/lib/qarb/history/corosync.conf.2*"; }
plan_has() { on node1 qarbctl "${@:2}" --dry-run --verbose | grep -e "$1"; }
has_key() { on "$1" qarbctl status >/dev/null && on "$1" corosync-cmapctl -g quorum.device.qarb.cold_start | grep "= $2\$"; }

remember_before_setup
set_up_witness
step "undo takes the setup back" change undo
step "both nodes are as they were before the setup" within 15 as_before_setup
steady

step "the cluster has corosync-qdevice" add_qdevice
step "corosync.conf is a link, and has another group" both make_link
step "a new record of quorum begins" both forget_quorum
remember_before_setup
step "the plan shows the diff" plan_has '^-  *tie_breaker: lowest' setup witness:arbiter.example.org
step "Pacemaker ignores quorum" on node1 crm_attribute --name no-quorum-policy --update ignore
step "the plan warns of that" plan_has '^warning: Pacemaker (no-quorum-ignore)' setup witness:arbiter.example.org
step "Pacemaker heeds quorum again" on node1 crm_attribute --name no-quorum-policy --delete
step "the plan has measured the line" plan_has '^note: node2: .* answers in ' setup witness:arbiter.example.org
step "a node gets its command" typed doc/arbiters/witness.md '^qarbctl setup witness:'
has_one
step "both nodes have a copy of the old file" both has_copy
step "the link and the group have stayed" both has_link

step "one command sets a key" typed doc/operate/procedures.md '^qarbctl set cold_start'
step "corosync has the key" both has_key all
step "one command takes that back" typed doc/operate/procedures.md '^qarbctl undo'
step "corosync has the old value" both has_key last
has_one

remember
step "corosync-qnetd stops" on arbiter systemctl stop corosync-qnetd
step "remove refuses" exits 1 change remove
step "nothing has changed" as_before
step "corosync-qnetd starts" on arbiter systemctl start corosync-qnetd
step "one command removes qarb" typed doc/start/moving.md '^qarbctl remove'
left_for_qdevice
step "the link and the group have stayed" both has_link
step "corosync.conf is a plain file again" both remove_link
