# SPDX-License-Identifier: GPL-2.0-or-later
#
# arbiter replace is interrupted and killed in each of its steps while one of three nodes is off. Quorum is never lost.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

has_the_new_one() {
	step "both members use the new witness" within 15 both uses arbiter2.example.org
	step "they have their usual votes" both has_usual_votes
	step "nothing of the change is left over" is_finished
	no_loss node1 node2
}
again() { step "the old witness returns" change arbiter replace --others-are-off witness:arbiter{2,}.example.org; }

make_nodes 3 ''
step "setup takes the witness" change setup witness:arbiter.example.org
switch_off node3 2
step "the others have the vote" within 30 both votes
watch_quorum node1 node2
kept=3 interrupt_and_kill has_the_new_one again arbiter replace --others-are-off witness:arbiter{,2}.example.org
start_cut_off node3
step "it finds the old witness retired" within 30 answers 0 'was retired' node3 health
