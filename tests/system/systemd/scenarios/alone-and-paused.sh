# SPDX-License-Identifier: GPL-2.0-or-later
#
# The last node pauses for 2 s, six times. Its service goes on, and with a longer timeout its quorum does, too.

pauses() {
	for _ in 1 2 3 4 5 6; do
		pause node1 2 && sleep 4 || return 1
	done
}

alone() {
	vacates node2 pcs cluster stop node2
	sleep 10
	since=@$EPOCHSECONDS
	step "node1 pauses" pauses
	step "node1 has quorum" within 10 quorate node1
	undisturbed
}

alone
step "node2 starts" pcs cluster start node2
recovers
# A node tolerates a pause of two thirds of the timeout.
step "the timeout becomes longer than the pauses" pcs quorum device update timeout=4500 sync_timeout=9000
recovers
alone
step "node1 has never lost quorum" not logged node1 corosync non-primary "$since"
step "node2 starts again" pcs cluster start node2
recovers
step "the times are as before" pcs quorum device update timeout=1125 sync_timeout=2250
