# SPDX-License-Identifier: GPL-2.0-or-later
#
# With the model net, pcs shows, reports and updates the device, and removes and adds a node: with a qnetd, then with a witness.
# Needs: own-cluster

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

remove_node2() { pcs cluster node remove node2; }
add_node2() {
	pcs host auth node2 -u hacluster -p lab && pcs cluster node add node2 addr=10.77.0.2 addr=10.78.0.2 --start --enable
}
reports() { pcs cluster report --force --from "$(date -d '-1 minute' '+%F %T')" /tmp/report && on node1 sh -c 'ls /tmp/report.tar*'; }
pids() { main_pid node1 && main_pid node2; }

use_pcs() {
	step "pcs shows the device" shows pcs quorum device status --full
	step "pcs makes a report" reports
	leaves_and_returns remove_node2 add_node2
}

make_pcs_pair
step "qarb is installed on the nodes" both install_qarb
step "the witness is installed on the third machine" install_qarb arbiter
step "qarbd takes over" change setup

before=$(pids)
step "pcs fails with a value that qarbd refuses" not pcs quorum device update model port=none --force
step "both nodes keep the vote" throughout 5 both votes
step "no qarbd was restarted" test "$before" = "$(pids)"
step "pcs removes the key" pcs quorum device update model port=
step "qarbd votes on both nodes" within 60 both qarbd_votes
steady

use_pcs
move_to_witness
use_pcs
