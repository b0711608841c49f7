# SPDX-License-Identifier: GPL-2.0-or-later
#
# One node after the other is put in standby and brought back.

standby() {
	vacates "$1" pcs node standby "$1" --wait=60
	step "both nodes keep the vote" throughout 5 both votes
	step "the standby of $1 ends" pcs node unstandby "$1"
	recovers
}

in_turn standby
