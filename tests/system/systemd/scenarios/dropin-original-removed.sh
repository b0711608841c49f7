# SPDX-License-Identifier: GPL-2.0-or-later
#
# After setup, the package corosync-qdevice is removed. pcs still starts the cluster, with a qnetd and with a witness.
# Needs: own-cluster

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

lacks_unit() { ! on "$1" systemctl cat corosync-qdevice; }

make_pcs_pair
serve_on node1
step "qarb is installed on the nodes" both install_qarb
step "qarbd takes over" change setup
step "node2 loses corosync-qdevice" told on node2 dpkg --remove corosync-qdevice
step "qarbd still votes there" throughout 3 qarbd_votes node2
restarts_with_pcs node2

step "the witness gets its command" add_witness arbiter
step "setup moves to the witness" change setup "witness:$third"
step "both nodes use it" within 15 both uses "witness:$third"
serve_on node2
step "node1 loses corosync-qdevice for good" told on node1 dpkg --purge corosync-qdevice
restarts_with_pcs node1
step "pcs disables the cluster" told pcs cluster disable --all
step "pcs enables it" told pcs cluster enable --all
step "the unit is enabled" both on systemctl is-enabled corosync-qdevice

step "qarb can be taken out" change remove --no-device
step "that leaves no unit" both lacks_unit
undisturbed
