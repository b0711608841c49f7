# SPDX-License-Identifier: GPL-2.0-or-later
#
# After the move from corosync-qdevice the pair rests, and a stop of one node costs no quorum. remove takes all of it back.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

rests() { on "$1" qarbctl status --quick | grep '^rest: resting'; }

step "the cluster has corosync-qdevice" add_qdevice
step "a new record of quorum begins" both forget_quorum
remember_before_setup
set_up_witness
step "both nodes rest" within 70 both rests

vacates node1 on node1 pcs cluster stop
step "node2 has kept its quorum" kept_quorum node2
step "node1 starts" on node1 pcs cluster start
recovers

step "a new record of quorum begins" both forget_quorum
step "one command removes qarb" typed doc/start/moving.md '^qarbctl remove'
left_for_qdevice
