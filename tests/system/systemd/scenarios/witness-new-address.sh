# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness gets another address, and its name follows on both nodes at once. The vote is back within seconds.

move() {
	on arbiter sh -c "ip addr del $1/24 dev eth2 && ip addr add $2/24 dev eth2" && both on sed -i "s/^$1 /$2 /" /etc/hosts
}

# A daemon looks the name up when it starts, so its next regular lookup is 30 s away.
step "qarbd restarts on node1" on node1 systemctl restart qarbd
recovers
step "the address changes" move 10.79.0.3 10.79.0.13
sleep 3
step "both nodes have the vote within 12 s" within 9 both votes
recovers
step "the address changes back" move 10.79.0.13 10.79.0.3
sleep 3
step "both nodes have the vote within 12 s again" within 9 both votes
