# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness has just lost power. `arbiter replace` with a node off, and `remove`, are quick and keep quorum.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

old=witness:arbiter.example.org
new=witness:arbiter2.example.org

# takes_less SECONDS COMMAND...
takes_less() {
	local end=$(($(clock_s) + $1))
	"${@:2}" && (($(clock_s) < end))
}
not_failed() { ! on "$1" systemctl is-failed qarbd; }
# Prints the command with which the previous step has proposed to empty an arbiter.
suggested() { grep -o "'qarbctl disk init [^']*'" "${lab:?}/output" | tail -n 1 | tr -d "'"; }

make_qdevice_nodes 4 lms
step "setup takes the witness" change setup $old
step "swapped arbiters are an error" answers 1 'the order is OLD NEW' node1 arbiter replace --yes $new $old
switch_off node4 3
step "the others have the vote" within 60 each node{1..3} -- votes
step "they keep it" throughout 5 votes node1
watch_quorum node{1..3}
step "the witness loses power" power_off arbiter
step "it is replaced at once, and the plan says when the vote runs out" \
	takes_less 90 answers 0 'the vote runs out in' node1 arbiter replace --yes --others-are-off $old $new
no_loss node{1..3}
step "they use the new witness" within 15 each node{1..3} -- uses arbiter2.example.org
step "a second run has nothing to do" answers 0 'Nothing to do' node1 arbiter replace --yes --others-are-off $old $new

step "node4 boots" power_on node4
step "its cluster starts" on node4 systemctl start corosync qarbd
step "it joins" within 60 has_members node1 4
step "it is brought up to date" answers 0 'node4 is up to date' node1 arbiter sync --yes

step "the machine of corosync-qnetd boots" power_on arbiter
step "corosync-qnetd runs" on arbiter systemctl start corosync-qnetd
watch_quorum node{1..4}
step "the new witness loses power" power_off arbiter2
step "remove is quick, and names the witness that it could not empty" \
	takes_less 90 answers 0 "$new/lab could not be emptied" node1 remove --yes
command=$(suggested)
step "no unit has failed" all not_failed
step "corosync-qdevice votes" all qnetd_votes
step "the witness boots" power_on arbiter2
step "undo knows it as this cluster's own" within 60 on node1 qarbctl undo --dry-run
step "undo works" change undo
step "all nodes use the witness" within 15 all uses arbiter2.example.org
no_loss node{1..4}
step "qarb is removed again" change remove
step "the suggested command works as it is printed" told on node1 sh -c "${command:?}"
