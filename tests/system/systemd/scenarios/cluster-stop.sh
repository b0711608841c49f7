# SPDX-License-Identifier: GPL-2.0-or-later
#
# pcs stops and starts the cluster on one node after the other.

stop_and_start() {
	vacates "$1" on "$1" pcs cluster stop
	step "the other node keeps quorum" throughout 8 quorate "$(other "$1")"
	step "$1 starts" on "$1" pcs cluster start
	recovers
}

in_turn stop_and_start
