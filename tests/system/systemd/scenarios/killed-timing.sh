# SPDX-License-Identifier: GPL-2.0-or-later
#
# timing --apply is interrupted and killed in each of its steps.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

token_is() { on "$1" corosync-cmapctl -g runtime.config.totem.token | grep "= $2\$"; }
has_the_token() {
	step "corosync uses the token" both token_is 10000
	has_one
}
again() { step "the token is as before" change timing --apply --token 3000; }

set_up_witness
interrupt_and_kill has_the_token again timing --apply --token 10000
