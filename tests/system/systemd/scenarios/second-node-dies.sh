# SPDX-License-Identifier: GPL-2.0-or-later
#
# A second node dies while a dead witness is replaced. The command does not wait for that witness, and a second run finishes.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

replace=(arbiter replace --others-are-off witness:arbiter{,2}.example.org)

# The first run, in whose step 4 node3 loses power.
gives_up_without_waiting() {
	local line gave_up=no
	while IFS= read -r line; do
		echo "$SECONDS s: $line"
		[[ $line != "[4/"* ]] || power_off node3
		[[ $line != *'no vote: the old arbiter cannot be reached' ]] || gave_up=yes
	done < <(on node1 qarbctl "${replace[@]}" --yes 2>&1)
	[ $gave_up = yes ]
}

make_nodes 4 ''
step "setup takes the witness" change setup --algorithm=lms witness:arbiter.example.org
switch_off node4 3
step "the witness stops" on arbiter systemctl stop qarb-witness
step "node3 loses power during its replacement" gives_up_without_waiting
step "the second run finishes" change "${replace[@]}"
step "the last two nodes have the vote" each node1 node2 -- votes
step "they have quorum" each node1 node2 -- quorate
