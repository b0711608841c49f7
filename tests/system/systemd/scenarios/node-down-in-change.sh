# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node dies in its arbiter replace, and the other one finishes that. Back again, it cannot return to the retired witness.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

replace=(arbiter replace witness:arbiter{,2}.example.org)

make_nodes 2 '    two_node: 1\n'
step "setup takes the witness" change setup witness:arbiter.example.org
step "node1 loses power in step 5" power_off_in node1 5 "${replace[@]}"
step "node2 notices that" within 60 has_members node2 1
step "it finishes the change" told on node2 qarbctl "${replace[@]}" --others-are-off --yes
watch_quorum node2
step "node1 boots" power_on node1
step "it joins" within 60 has_members node2 2
step "its undo is refused" answers 4 "run 'qarbctl arbiter sync' on node2" node1 undo --yes
step "that command gives it the vote" answers 0 'node1 is up to date, and has the vote' node2 arbiter sync --yes
step "both use the new witness" within 15 both uses arbiter2.example.org
step "nothing of the change is left over" is_finished
no_loss node2
