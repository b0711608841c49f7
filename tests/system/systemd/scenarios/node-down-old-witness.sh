# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node has missed the replacement of a dead witness, which is started again too early. health leads back to quorum.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

updated=(node1 node2 node3)
sync_first="do:      if the arbiters were changed while this node was off, keep the old ones off, and run 'qarbctl arbiter sync'"

node4_returns() {
	step "node4 boots" power_on node4
	step "its cluster starts" on node4 systemctl start corosync qarbd
	step "it joins" within 60 has_members node1 4
	step "health there names the sync first" within 30 answers 0 "$sync_first" node4 health
	step "health on node1 still warns of the old witness" answers 0 'keep the old arbiter off' node1 health
	step "its table says what is wrong with node4" answers 0 'OTHER          has the old corosync.conf' node1 health
}

old_witness_returns() {
	step "the old witness starts all the same" on arbiter systemctl start qarb-witness
	step "node1 does not share its witness" within 60 answers 0 'is not shared with node4' node1 health
	step "the updated nodes lose the vote" within 30 each "${updated[@]}" -- lacks_vote
	step "health on node4 still names the sync first" within 30 answers 0 "$sync_first" node4 health
}

make_nodes 4 ''
step "setup takes the witness" change setup --algorithm=lms witness:arbiter.example.org
switch_off node4 3
step "the witness stops" on arbiter systemctl stop qarb-witness
step "it is replaced" change arbiter replace --others-are-off witness witness:arbiter2.example.org
node4_returns
old_witness_returns

switch_off node4 3
step "the others lose quorum" within 30 not quorate node1
step "health names the way back" answers 0 "run 'systemctl restart qarbd' on each node" node1 health
step "the old witness stops" on arbiter systemctl stop qarb-witness
step "qarbd restarts" each "${updated[@]}" -- on systemctl restart qarbd
step "they have the vote" within 60 each "${updated[@]}" -- votes
step "they have quorum" within 15 each "${updated[@]}" -- quorate

node4_returns
watch_quorum "${updated[@]}"
old_witness_returns
catches_up node4 4
step "all nodes have the vote, without a restart of the others" within 30 all votes
step "the cluster is healthy" within 30 answers 0 HEALTHY node1 health
no_loss "${updated[@]}"
