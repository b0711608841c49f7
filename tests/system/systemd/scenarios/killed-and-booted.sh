# SPDX-License-Identifier: GPL-2.0-or-later
#
# The last node's arbiter replace is killed. Its quorum lasts until it boots, and no longer. A second run finishes.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

replace=(arbiter replace --others-are-off witness:arbiter{,2}.example.org)

make_nodes 2 '    two_node: 1\n    wait_for_all: 0\n'
step "setup takes the witness" change setup witness:arbiter.example.org
switch_off node2 1
step "node1 has quorum" within 60 quorate node1
watch_quorum node1
step "the command is killed when the device has stopped" killed 4 "${replace[@]}"
step "corosync.conf has the usual votes" has_usual_votes node1
step "node1 keeps quorum" throughout 15 quorate node1
no_loss node1
step "node1 loses power" power_off node1
step "it boots" power_on node1
step "its corosync runs" within 60 has_members node1 1
step "it gets no quorum" throughout 15 never_quorate node1
step "health names the cause first" answers 0 'problem: a change of the cluster is not finished' node1 health
step "the same command finishes the job" change "${replace[@]}"
step "node1 has quorum" quorate node1
step "it needs no decree" not answers 0 "is in force" node1 health
