# SPDX-License-Identifier: GPL-2.0-or-later
#
# `alone` gives quorum to a node whose peer has died in its own change. It edits no file.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

move=(setup witness:arbiter2.example.org)

make_nodes 2 '    two_node: 1\n'
step "setup takes the witness" change setup witness:arbiter.example.org
step "node1 loses power in step 3" power_off_in node1 3 "${move[@]}"
step "node2 loses quorum" within 60 not quorate node2
step "its qarbd is stopped" not on node2 systemctl is-active qarbd
step "one command gives it quorum" answers 0 'A change is unfinished' node2 alone --others-are-off --yes
step "its file has the usual votes" has_usual_votes node2
step "health reports it" answers 3 "is in force on node2" node2 health
step "node1 boots" power_on node1
step "it joins" within 60 has_members node2 2
step "node2 returns the votes" told on node2 qarbctl alone --undo --yes
step "the same command finishes the change" change "${move[@]}"
step "nothing of the change is left over" is_finished
step "both have the usual quorum" both quorum_is 2
