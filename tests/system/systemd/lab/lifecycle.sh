# SPDX-License-Identifier: GPL-2.0-or-later
#
# The scenarios lifecycle-*: from setup to remove, with a node that misses a change.

# shellcheck source=../lab/nodes.sh
. "${here:?}/lab/nodes.sh"

# lifecycle ALGORITHM NODE: on the cluster of make_nodes. NODE runs undo and remove.
lifecycle() {
	local last=${nodes[-1]} others=("${nodes[@]:0:${#nodes[@]}-1}")
	step "the settings before the setup are saved" all save_settings old
	watch_quorum "${nodes[@]}"
	step "setup with $1" change setup --algorithm="$1" witness:arbiter.example.org
	step "all nodes use the witness" within 15 all uses arbiter.example.org
	step "set changes cold_start" change set cold_start=any
	step "corosync has the key" all has_key cold_start any
	step "these settings are saved" all save_settings new
	no_loss "$last"

	switch_off "$last" ${#others[@]}
	step "the others have the vote" within 30 each "${others[@]}" -- votes
	step "the witness is replaced" change arbiter replace --others-are-off witness witness:arbiter2.example.org
	step "they use the new one" within 15 each "${others[@]}" -- uses arbiter2.example.org
	step "they have their usual votes" each "${others[@]}" -- has_usual_votes

	start_cut_off "$last"
	step "it finds the old witness retired" within 30 answers 0 'was retired' "$last" health
	step "it never had quorum" never_quorate "$last"
	step "it has its cables again" cables up "$last" 0 1
	catches_up "$last" ${#nodes[@]}
	watch_quorum "$last"

	step "undo on $2 takes the replacement back" told on "$2" qarbctl undo --yes
	step "all nodes use the first witness" within 15 all uses arbiter.example.org
	step "they have the file and the votes from before the replacement" within 10 all has_settings new
	step "remove on $2" told on "$2" qarbctl remove --yes
	step "all nodes have the file and the votes from before the setup" within 10 all has_settings old
	step "qarbd has stopped" all stopped qarbd
	no_loss "${nodes[@]}"
}
