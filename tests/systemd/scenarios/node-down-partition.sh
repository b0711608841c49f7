# SPDX-License-Identifier: GPL-2.0-or-later
#
# One of three nodes and the witness are gone. `alone` gives the other two quorum, and a new witness ends that.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

restart_corosync() { on "$1" sh -c 'systemctl restart corosync && systemctl start qarbd'; }

make_nodes 3 '' '    config_version: 1\n'
step "setup takes the witness" change setup witness:arbiter.example.org
step "the witness stops" on arbiter systemctl stop qarb-witness
switch_off node3 2
step "the other two lose quorum" within 120 not quorate node1
step "health names the last resort" answers 0 'qarbctl alone --others-are-off' node2 health
step "one command gives them quorum" told on node2 qarbctl alone --others-are-off --yes
step "both have it" both quorate
watch_quorum node1 node2
step "no second node takes over votes" answers 4 'node 2 has already' node1 alone --others-are-off --yes
step "there is no way back yet" answers 4 'would lose quorum' node2 alone --undo --yes
step "the witness returns" on arbiter systemctl start qarb-witness
step "both have the vote" within 60 both votes
step "health on the other node names the way back" within 10 answers 0 "on node2, run 'qarbctl alone --undo'" node1 health
step "now there is" within 10 told on node2 qarbctl alone --undo --yes
step "node2 has its usual votes" has_usual_votes node2
no_loss node1 node2

step "the witness stops again" on arbiter systemctl stop qarb-witness
step "they lose quorum" within 120 not quorate node1
step "node1 takes over the votes" change alone --others-are-off
step "the two are split" cables down node2 0 1
step "both start corosync again" both restart_corosync
step "neither has quorum" throughout 15 both never_quorate
step "the split ends" cables up node2 0 1
step "they have quorum" within 60 both quorate

watch_quorum node1 node2
step "the witness is replaced, with a warning" \
	answers 0 'cannot be reached, so it is not retired' node1 arbiter replace --yes witness witness:arbiter2.example.org
step "node1 has its usual votes" has_usual_votes node1
step "both use the new witness" within 15 both uses arbiter2.example.org
step "health repeats the warning" answers 0 'keep the old arbiter off' node2 health

step "node3 boots" power_on node3
on node3 systemctl start corosync >/dev/null 2>&1
step "its corosync ends, because its file is older" within 60 not on node3 systemctl is-active corosync
step "it is brought up to date" answers 0 'start the cluster there' node2 arbiter sync --yes
step "it starts" on node3 systemctl start corosync qarbd
step "it has the vote" within 60 votes node3
step "no node names the command any more" not answers 0 'arbiter sync' node1 health
no_loss node1 node2
