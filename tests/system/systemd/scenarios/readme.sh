# SPDX-License-Identifier: GPL-2.0-or-later
#
# A new user types the README's commands for a witness. Later, the same setup/machine upgrades a node.
# Needs: own-cluster

. "${here:?}/lab/change.sh"

# type_block MACHINE COMMENT: the commands below this comment. The user answers the question with y.
type_block() {
	local commands
	commands=$(sed -n "/^    # $2\$/,/^\$/s/^    //p" "${lab:?}/trees/qarb/README.md")
	[ -n "$commands" ] && echo y | told on "$1" script -qec "set -e; cd; ${commands//web/lab}" /dev/null
}

make_cluster --enable
step "the third machine gets its commands" type_block arbiter "on the third machine"
step "each node gets its commands" both type_block "on each node"
step "they have started nothing" both stopped qarbd qarb-fence-bridge
step "one node gets its commands, and the cluster is healthy" eval 'type_block node1 "on one node, .*" | grep HEALTHY'
arrived arbiter.example.org
step "pcs shows the vote" eval "pcs quorum device status | grep '^vote: YES'"

pid=$(main_pid node2)
step "node2 gets its commands again" type_block node2 "on each node"
step "its qarbd was restarted" test "$pid" != "$(main_pid node2)"
recovers
arrived arbiter.example.org
