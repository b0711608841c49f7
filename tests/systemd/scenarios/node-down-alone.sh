# SPDX-License-Identifier: GPL-2.0-or-later
#
# `alone` gives quorum to a node whose peer has died in its own change. It ends automatically, also after a reboot.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

move=(setup witness:arbiter2.example.org)

make_nodes 2 '    two_node: 1\n'
step "setup takes the witness" change setup witness:arbiter.example.org
step "node1 loses power in step 3" power_off_in node1 3 "${move[@]}"
step "node2 loses quorum" within 60 not quorate node2
step "its qarbd is stopped" not on node2 systemctl is-active qarbd
step "one command gives it quorum" answers 0 'A change is unfinished' node2 alone --others-are-off --yes
step "node1 boots" power_on node1
step "it joins" within 60 has_members node2 2
step "node2 returns the votes" told on node2 qarbctl alone --undo --yes
step "the same command finishes the change" change "${move[@]}"
step "nothing of the change is left over" is_finished

step "the witness stops" on arbiter2 systemctl stop qarb-witness
step "node2 loses power" power_off node2
step "node1 loses quorum" within 90 not quorate node1
step "it goes on alone" answers 0 automatically node1 alone --others-are-off --yes
step "the unit waits" within 10 on node1 systemctl is-active qarb-alone
step "node1 loses power" power_off node1
step "it boots" power_on node1
step "it has quorum" within 60 quorate node1
watch_quorum node1
step "node2 boots" power_on node2
step "it joins" within 60 has_members node1 2
step "the votes stay without the witness" throughout 15 not has_usual_votes node1
step "the witness returns" on arbiter2 systemctl start qarb-witness
step "node1 has its usual votes" within 120 has_usual_votes node1
step "both have the vote" within 30 both votes
step "both have the usual quorum" both quorum_is 2
no_loss node1
