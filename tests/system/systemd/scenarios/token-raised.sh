# SPDX-License-Identifier: GPL-2.0-or-later
#
# pcs raises the token to 30 s, and the times of qarb stay. A node that pauses for 26 s is not harmed.

token_is() { on "$1" corosync-cmapctl -g runtime.config.totem.token | grep "= $2\$"; }

step "pcs raises the token" pcs cluster config update totem token=30000
step "corosync uses it" within 10 both token_is 30000
recovers
for node in "$(idle)" "$(serving)"; do
	step "$node pauses for 26 s" pause "$node" 26
	sleep 10
	undisturbed
	recovers
done
step "pcs sets the default again" pcs cluster config update totem token=
step "corosync uses that" within 10 both token_is 3000
