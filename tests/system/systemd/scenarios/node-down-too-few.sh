# SPDX-License-Identifier: GPL-2.0-or-later
#
# With ffsplit, the last of three nodes replaces its witness. That leaves `alone` in force, but no votes that outlast a reboot.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

make_nodes 3 ''
step "setup takes the witness" change setup --algorithm=ffsplit witness:arbiter.example.org
switch_off node3 2
switch_off node2 1
step "node1 loses quorum" within 120 not quorate node1
step "the witness is replaced" \
	answers 0 "until more nodes are back" node1 arbiter replace --others-are-off --yes witness witness:arbiter2.example.org
step "node1 has its usual votes" has_usual_votes node1
step "it keeps quorum" throughout 15 quorate node1
step "health reports why" answers 0 "'qarbctl alone' keeps the vote" node1 health
step "it knows that the witness is not needed" on node1 sh -c 'qarbctl health | grep "^survives.*arbiter"'
step "node1 loses power" power_off node1
step "it boots" power_on node1
step "its corosync runs" within 60 has_members node1 1
step "it gets no quorum" throughout 15 never_quorate node1
step "one command gives it quorum again" answers 0 'This node has quorum' node1 alone --others-are-off --yes
