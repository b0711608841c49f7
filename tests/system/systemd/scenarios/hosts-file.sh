# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness moves to another address, and the hosts file of one node is corrected 40 s after that of the other.

address=10.79.0.3 next=10.79.0.13

move() {
	local old=$address
	address=$next next=$old
	step "the address changes" on arbiter sh -c "ip addr del $old/24 dev eth2 && ip addr add $address/24 dev eth2"
	step "both nodes lose the vote" within 60 both lacks_vote
	step "$1 learns the address" on "$1" sed -i "s/^$old /$address /" /etc/hosts
	sleep 40
	undisturbed
	step "$2 learns the address" on "$2" sed -i "s/^$old /$address /" /etc/hosts
	recovers
}

both_orders move
