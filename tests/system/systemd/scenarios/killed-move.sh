# SPDX-License-Identifier: GPL-2.0-or-later
#
# setup is interrupted and killed in each of its steps, on a cluster with corosync-qdevice.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

prepare() {
	step "the cluster has corosync-qdevice" add_qdevice
	step "the witness gets its command" add_witness arbiter
}
again() { start_over && prepare; }

prepare
interrupt_and_kill has_one again setup witness:arbiter.example.org
