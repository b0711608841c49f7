# SPDX-License-Identifier: GPL-2.0-or-later
#
# If corosync rejects a reload that the rehearsal has let pass, two_node or corosync-qdevice returns with all its keys.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"

name_is() { both on sh -c "sed -i /second-link/d /etc/hosts && echo $1 second-link >>/etc/hosts"; }

goes_back() {
	remember
	step "the name gets another address" name_is 10.79.0.2
	step "setup fails, and goes back" prints 'as it was before' exits 1 change setup witness:arbiter.example.org
	step "that is true" as_before
	step "the name has its old address" name_is 10.78.0.2
}

step "the witness gets its command" add_witness arbiter
step "link 1 of node2 has a name" name_is 10.78.0.2
step "the file uses it" both on sed -i s/10.78.0.2/second-link/ "${conf:?}"
step "corosync reloads" on node1 corosync-cfgtool -R
goes_back
step "the cluster has corosync-qdevice" add_qdevice
step "it has a heuristic" add_to 'model: net' 'heuristics {\nmode: sync\nexec_true: /bin/true\n}'
step "it votes" within 60 both qnetd_votes
goes_back
step "the name is removed" both on sed -i /second-link/d /etc/hosts
