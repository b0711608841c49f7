# SPDX-License-Identifier: GPL-2.0-or-later
#
# One of three nodes and the witness are gone. `alone` gives the other two quorum, and a new witness ends that.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

lacks_quorum() { ! quorate "$1"; }

make_nodes 3 '' '    config_version: 1\n'
step "setup takes the witness" change setup witness:arbiter.example.org
step "the witness stops" on arbiter systemctl stop qarb-witness
switch_off node3 2
step "the other two lose quorum" within 120 not quorate node1
step "health names the last resort" answers 0 'qarbctl alone --others-are-off' node2 health
step "one command gives them quorum" told on node2 qarbctl alone --others-are-off --yes
step "both have it" both quorate
watch_quorum node1 node2
step "a run on the other node does no harm" told on node1 qarbctl alone --others-are-off --yes
step "there is no way back yet" answers 4 'would lose quorum' node2 alone --undo --yes
step "the witness returns" on arbiter systemctl start qarb-witness
step "now there is" within 90 told on node2 qarbctl alone --undo --yes
step "it has ended on the other node too" within 10 not answers 0 "is in force" node1 health
step "node2 has its usual votes" has_usual_votes node2
no_loss node1 node2

step "the witness stops again" on arbiter systemctl stop qarb-witness
step "they lose quorum" within 120 not quorate node1
step "they go on alone" change alone --others-are-off
step "the two are split" cables down node2 0 1
step "both lose quorum" within 60 both lacks_quorum
step "neither has quorum" throughout 15 both lacks_quorum
step "the split ends" cables up node2 0 1
step "they join" within 60 has_members node1 2
step "the command is repeated" change alone --others-are-off
step "they have quorum" both quorate

watch_quorum node1 node2
step "the witness is replaced, with a warning" \
	answers 0 'cannot be reached, so it is not retired' node1 arbiter replace --yes witness witness:arbiter2.example.org
step "node1 has its usual votes" has_usual_votes node1
step "both use the new witness" within 15 both uses arbiter2.example.org
step "the new witness ends alone" within 20 not answers 0 "is in force" node2 health
step "health repeats the warning" answers 0 'keep the old arbiter off' node2 health

step "node3 boots" power_on node3
on node3 systemctl start corosync >/dev/null 2>&1
step "its corosync ends, because its file is older" within 60 not on node3 systemctl is-active corosync
step "it is brought up to date" answers 0 'start the cluster there' node2 arbiter sync --yes
step "it starts" on node3 systemctl start corosync qarbd
step "it has the vote" within 60 votes node3
step "no node names the command any more" not answers 0 'arbiter sync' node1 health
no_loss node1 node2
