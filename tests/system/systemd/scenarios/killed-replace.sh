# SPDX-License-Identifier: GPL-2.0-or-later
#
# arbiter replace is interrupted and killed in each of its steps, with one of three witnesses.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

has_the_new_one() { arrived arbiter{,2,4}.example.org; }
again() { step "the old witness returns" change arbiter replace witness:arbiter{4,3}.example.org; }

for name in arbiter arbiter{2,3,4}; do
	step "$name gets its command" add_witness "$name"
done
step "setup takes three witnesses" change setup witness:arbiter{,2,3}.example.org
has_three
interrupt_and_kill has_the_new_one again arbiter replace witness:arbiter{3,4}.example.org
