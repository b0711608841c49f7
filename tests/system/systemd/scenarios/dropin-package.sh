# SPDX-License-Identifier: GPL-2.0-or-later
#
# The package qarb-qdevice takes over node by node, and its removal goes back. With a third node, corosync-qdevice goes on.
# Needs: own-cluster packages

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

all_stock() { stock_votes node1 && stock_votes node2 && qnetd_votes node3; }

make_pcs_pair
step "the files are recorded" remember_untouched
for node in node1 node2; do
	step "$node gets the package" install_package $node
	step "qarbd votes there as soon as that ends" qarbd_votes $node
	[ $node = node2 ] || step "corosync-qdevice goes on voting on node2" throughout 12 stock_votes node2
done
step "pcs shows the device" shows pcs quorum device status --full
pid=$(main_pid node1)
step "node1 gets the package again" install_package node1
step "that has restarted nothing" test "$pid" = "$(main_pid node1)"
for node in node1 node2; do
	step "$node loses the package" remove_package $node
	step "corosync-qdevice votes there" within 60 stock_votes $node
	[ $node = node2 ] || step "qarbd goes on voting on node2" throughout 12 qarbd_votes node2
done
step "no file has changed, and nothing was restarted" is_untouched
steady

step "both nodes get the package at once" both install_package
step "qarbd votes on both" within 60 both qarbd_votes
step "node3 boots" boot node3
step "its pcsd runs" start_pcsd node3
step "pcs knows it" pcs host auth node3 -u hacluster -p lab
step "pcs adds it" pcs cluster node add node3 addr=10.77.0.7 addr=10.78.0.7 --start
step "corosync-qdevice votes on all three" within 120 all_stock
step "the log names the witness" logged node1 corosync-qdevice 'setup witness:HOST'
pid=$(main_pid node3 corosync-qdevice)
step "the package names the witness on node3" eval "install_package node3 | grep 'setup witness:HOST'"
step "so does setup" eval "change setup | grep 'setup witness:HOST'"
step "corosync-qdevice has gone on" test "$pid" = "$(main_pid node3 corosync-qdevice)"
step "its unit restarts" on node3 systemctl restart corosync-qdevice
step "it votes again" within 60 stock_votes node3
steady
