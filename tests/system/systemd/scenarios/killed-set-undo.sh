# SPDX-License-Identifier: GPL-2.0-or-later
#
# set, and then the undo of it, are interrupted and killed in each of their steps.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

cold_start_is() { on "$1" corosync-cmapctl -g quorum.device.qarb.cold_start | grep "= $2\$"; }
has_value() {
	step "corosync has cold_start: $1" both cold_start_is "$1"
	has_one
}
is_set() { has_value all; }
is_undone() { has_value last; }
set_again() { step "the key is set" change set cold_start=all; }
undo_again() { step "the key is as before" change undo; }

set_up_witness
interrupt_and_kill is_set undo_again set cold_start=all
interrupt_and_kill is_undone set_again undo
