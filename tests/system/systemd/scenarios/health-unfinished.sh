# SPDX-License-Identifier: GPL-2.0-or-later
#
# setup is killed while it waits for the vote. health reports that on both nodes, and its command is accepted.
# Needs: no-device only-crmsh

. "${here:?}/lab/change.sh"

reports_it() { on "$1" qarbctl health --output-as=env | grep -x "qarb_problems_0_code='change-unfinished'"; }
vote_step() {
	on node1 qarbctl setup witness:arbiter.example.org --dry-run --verbose | sed -En 's/^  ([0-9]+)\. Wait for the vote.*/\1/p'
}

step "the witness gets its command" add_witness arbiter
remember
step "setup is killed" exits 137 signalled KILL "$(vote_step)" setup witness:arbiter.example.org
step "both nodes have the vote" within 60 both votes
step "health reports the change" within 15 both reports_it
step "health names the undo" on node2 sh -c "qarbctl health | grep \"^do: .*'qarbctl setup --undo'\""
step "the undo is accepted" told on node2 qarbctl setup --undo --yes
step "the cluster is as before" within 15 as_before
step "health no longer reports it" not reports_it node1
