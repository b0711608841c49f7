# SPDX-License-Identifier: GPL-2.0-or-later
#
# A colleague adds a node while a command waits at its question. The answer does not write the old node list back.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

colleague_adds_node3() {
	prepare_node node3 && reconfigure 's/^nodelist {/&\n    node {\n        ring0_addr: 10.77.0.7\n        name: node3\n        nodeid: 3\n    }/' &&
		follow doc/operate/procedures.md node1 '^scp ' && on node3 systemctl start corosync qarbd && within 90 votes node3
}

answer_late() {
	: >"${lab:?}/said"
	# shellcheck disable=SC2094 # the answer waits for the question
	{ within 120 grep -q 'Go on' "$lab/said" && colleague_adds_node3 >&2 && echo y; } |
		deadline=600 on node1 qarbctl timing --apply --token=6000 >"$lab/said" 2>&1
	local status=${PIPESTATUS[1]}
	cat "$lab/said"
	[ "$status" = 4 ] && grep 'was edited meanwhile' "$lab/said"
}

make_nodes 2 '    two_node: 1\n'
step "setup takes the witness" change setup witness:arbiter.example.org
watch_quorum node1 node2
step "the late answer is refused" answer_late
step "all nodes have the same file" each node2 node3 -- has_file_of_node1
step "node3 stays a member, and has the vote" throughout 10 votes node3
no_loss node1 node2
