# SPDX-License-Identifier: GPL-2.0-or-later
#
# One of two nodes is off. Its witness is restored, emptied and moved. The node returns cut off, and gets no vote.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

old=witness:arbiter.example.org
state=/var/lib/qarb-witness

# with_witness_stopped SCRIPT
with_witness_stopped() { on arbiter sh -e -c "systemctl stop qarb-witness; cd $state; $1; systemctl start qarb-witness"; }
is_repaired() {
	step "node1 has the vote" votes node1
	step "it has its usual votes" has_usual_votes node1
}

make_nodes 2 '    two_node: 1\n    wait_for_all: 0\n'
step "setup takes the witness" change setup $old

step "node2 is cut off" cables down node2 0 1
step "node1 is the only member" within 60 has_members node1 1
step "a node that writes to the witness is not off" \
	answers 4 'node2 is not off' node1 arbiter replace --yes --others-are-off witness witness:arbiter2.example.org
switch_off node2 1
step "node1 has quorum" within 60 quorate node1
step "the option is needed" answers 4 --others-are-off node1 arbiter replace --yes witness witness:arbiter2.example.org

# shellcheck disable=SC2016 # for the shell of the witness
step "the witness is restored from a backup" with_witness_stopped \
	'for file in lab.* journal.*; do cp -a $file copy; mv copy $file; done'
step "health names the command" within 60 answers 0 "arbiter replace --others-are-off witness $old/lab'" node1 health
step "that command works" change arbiter replace --others-are-off witness $old/lab
is_repaired

step "the witness loses its disk" with_witness_stopped 'rm lab.* journal.*'
step "node1 loses quorum" within 90 not quorate node1
step "it goes on alone" change alone --others-are-off
watch_quorum node1
step "health names the next command" within 30 answers 0 "do:      run 'qarbctl arbiter replace witness $old/lab'" node1 health
step "that command works" change arbiter replace witness $old/lab
is_repaired

step "the witness moves" change arbiter replace --others-are-off witness witness:arbiter2.example.org
is_repaired
start_cut_off node2
step "it finds the old witness retired" within 30 answers 0 'was retired' node2 health
step "it gets no vote" throughout 20 not votes node2
step "it never had quorum" never_quorate node2
step "it has its cables again" cables up node2 0 1
catches_up node2 2
step "the retired witness can be used again" change arbiter replace witness $old
step "both nodes use it" within 15 both uses arbiter.example.org
no_loss node1
