# SPDX-License-Identifier: GPL-2.0-or-later
#
# Three and four nodes, lms and ffsplit: setup, set, undo and remove keep quorum, and leave the old file and the old votes.
# Needs: own-cluster

# shellcheck source=../lab/nodes.sh
. "${here:?}/lab/nodes.sh"

drill_is_right() {
	local plan
	plan=$(within 20 told on node1 qarbctl drill --dry-run split node3) && grep -E 'The rest should win(,| by size)' <<<"$plan" &&
		grep '^If Pacemaker runs' <<<"$plan"
}

# quorum_with ALGORITHM
quorum_with() { if [ "$1" = lms ]; then echo "${#nodes[@]}"; else echo 3; fi; }

# there_and_back ALGORITHM OTHER-ALGORITHM
there_and_back() {
	watch_quorum "${nodes[@]}"
	step "the settings before the setup are saved" all save_settings old
	step "setup with $1" change setup --algorithm="$1" witness:arbiter.example.org
	step "all nodes have the vote" all votes
	step "the quorum is that of $1" all quorum_is "$(quorum_with "$1")"
	step "a drill names the winner, and no Pacemaker that is not there" drill_is_right
	step "the settings after the setup are saved" all save_settings new

	step "set chooses $2" change set algorithm="$2"
	step "the quorum is that of $2" all quorum_is "$(quorum_with "$2")"
	step "undo, on another node" told on node3 qarbctl undo --yes
	step "all nodes have the settings of the setup" within 10 all has_settings new

	step "set changes cold_start" change set cold_start=all
	step "corosync has the key" all has_key cold_start all
	step "all nodes have the vote" all votes
	step "remove, on another node" told on node2 qarbctl remove --yes
	step "all nodes have the old file and the old votes" within 10 all has_settings old
	step "qarbd has stopped" all stopped qarbd
	no_loss "${nodes[@]}"
}

make_nodes 3 '' '    config_version: 1\n'
there_and_back lms ffsplit
there_and_back ffsplit lms
make_qdevice_nodes 4 ffsplit '    config_version: 1\n'
there_and_back lms ffsplit
there_and_back ffsplit lms
step "corosync-qdevice votes" all qnetd_votes
