# SPDX-License-Identifier: GPL-2.0-or-later
#
# A mistake in the firewall of one node blocks the port of the witness for a minute.

for node in "$(serving)" "$(idle)"; do
	step "$node blocks the port" on "$node" nft 'add table inet site
		add chain inet site out { type filter hook output priority 0; }
		add rule inet site out tcp dport 10809 drop'
	step "$node loses the vote when the shared long lease ends" within 55 lacks_vote "$node"
	step "both nodes keep quorum" throughout 30 both quorate
	step "the rule is removed" on "$node" nft delete table inet site
	recovers
done
