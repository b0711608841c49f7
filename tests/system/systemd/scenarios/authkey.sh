# SPDX-License-Identifier: GPL-2.0-or-later
#
# pcs gives corosync a new key, once from each node.

for node in "$(serving)" "$(idle)"; do
	before=$(on node1 sha256sum /etc/corosync/authkey)
	step "$node changes the key" on "$node" pcs cluster authkey corosync
	step "the key is new" test "$before" != "$(on node1 sha256sum /etc/corosync/authkey)"
	step "both nodes keep quorum" throughout 10 both quorate
	recovers
done
