# SPDX-License-Identifier: GPL-2.0-or-later
#
# arbiter add and arbiter remove are interrupted and killed in each of their steps.
# Needs: no-device only-crmsh

. "${here:?}/lab/change.sh"

others=(witness:arbiter{2,3}.example.org)

add() { step "two witnesses are added" change arbiter add "${others[@]}"; }
remove() { step "two witnesses are removed" change arbiter remove "${others[@]}"; }

set_up_witness
step "arbiter2 gets its command" add_witness arbiter2
step "arbiter3 gets its command" add_witness arbiter3
interrupt_and_kill has_three remove arbiter add "${others[@]}"
interrupt_and_kill has_one add arbiter remove "${others[@]}"
