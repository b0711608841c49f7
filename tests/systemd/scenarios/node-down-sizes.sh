# SPDX-License-Identifier: GPL-2.0-or-later
#
# With three nodes and with four, lms and ffsplit: the arbiter is replaced while a node is off, and that node returns.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

# try_size COUNT ALGORITHM
try_size() {
	local last=node$1
	local -a others
	mapfile -t others < <(seq -f 'node%g' $(($1 - 1)))
	make_nodes "$1" "$(qdevice_lines "$2")"
	watch_quorum "${others[@]}" "$last"
	step "$1 nodes with $2: setup takes the witness" change setup witness:arbiter.example.org
	no_loss "$last"
	switch_off "$last" $(($1 - 1))
	step "the others have the vote" within 30 each "${others[@]}" -- votes
	step "the witness is replaced" change arbiter replace --others-are-off witness witness:arbiter2.example.org
	step "they use the new one" within 15 each "${others[@]}" -- uses arbiter2.example.org
	step "they have their usual votes" each "${others[@]}" -- has_usual_votes
	start_cut_off "$last"
	step "it finds the old witness retired" within 30 answers 0 'was retired' "$last" health
	step "it never had quorum" never_quorate "$last"
	step "it has its cables again" cables up "$last" 0 1
	catches_up "$last" "$1"
	no_loss "${others[@]}"
}

try_size 3 lms
try_size 4 ffsplit
try_size 4 lms
try_size 3 ffsplit
