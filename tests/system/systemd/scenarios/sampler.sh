# SPDX-License-Identifier: GPL-2.0-or-later
#
# The check that quorum was never lost notices a loss of some milliseconds, and a sampler that was not listening.
# Needs: no-device only-crmsh

flicker() {
	on node1 sh -c 'corosync-cmapctl -s quorum.two_node u8 0 && corosync-cmapctl -s quorum.expected_votes u32 9 &&
		corosync-cfgtool -R'
}

step "Pacemaker stops nothing" on node1 crm_attribute --name maintenance-mode --update true
step "it has noticed that" pacemaker_is_ready
step "the check passes" both kept_quorum
step "node1 expects nine votes for a moment" flicker
step "it has quorum again" within 10 quorate node1
step "the check names the announcement" eval "kept_quorum node1 | grep '^node1: Q .* quorate=0'"
step "the check fails" not kept_quorum node1

step "a new record of quorum begins" both forget_quorum
step "the sampler of node2 restarts" on node2 systemctl restart sampler
step "the check fails" not kept_quorum node2
step "Pacemaker manages the service again" on node1 crm_attribute --name maintenance-mode --delete
