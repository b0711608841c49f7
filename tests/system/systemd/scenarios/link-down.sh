# SPDX-License-Identifier: GPL-2.0-or-later
#
# One cable of knet after the other is pulled and put back, on each node.

recable() {
	local link
	for link in 0 1; do
		step "link $link of $1 is pulled" cables down "$1" $link
		step "corosync has one link" within 20 links_are_up 1
		step "both nodes keep quorum" throughout 5 both quorate
		step "both nodes have the vote" within 10 both votes
		step "the link is back" cables up "$1" $link
		step "corosync has two links" within 30 links_are_up 2
	done
	recovers
}

recable "$(serving)"
recable "$(idle)"
