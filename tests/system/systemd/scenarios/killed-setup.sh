# SPDX-License-Identifier: GPL-2.0-or-later
#
# setup is interrupted and killed in each of its steps.
# Needs: no-device only-crmsh

. "${here:?}/lab/change.sh"

prepare() { step "the witness gets its command" add_witness arbiter; }
again() { start_over && prepare; }

prepare
interrupt_and_kill has_one again setup witness:arbiter.example.org
