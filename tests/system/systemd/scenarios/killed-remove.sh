# SPDX-License-Identifier: GPL-2.0-or-later
#
# remove is interrupted and killed in each of its steps, on the way back to corosync-qdevice.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

step "the cluster has corosync-qdevice" add_qdevice
step "a new record of quorum begins" both forget_quorum
remember_before_setup
set_up_witness
interrupt_and_kill left_for_qdevice set_up_witness remove
