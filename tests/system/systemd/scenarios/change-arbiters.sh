# SPDX-License-Identifier: GPL-2.0-or-later
#
# One arbiter becomes three, a dead one is replaced, and two are removed again: one command each.
# Needs: no-device

. "${here:?}/lab/change.sh"

set_up_witness
for name in arbiter2 arbiter3 arbiter4; do
	step "$name gets its command" add_witness $name
done
step "one command adds two witnesses" typed doc/operate/procedures.md '^qarbctl arbiter add '
arrived arbiter{,2,3}.example.org

step "arbiter2 loses power" power_off arbiter2
undisturbed "arbiter2 goes down"
# A witness counts until the long lease of the last rest has run out.
step "the nodes notice, and keep the vote" within 60 both status_has '^arbiters: 2 of 3 grant'
step "one command replaces it" typed doc/operate/procedures.md '^qarbctl arbiter replace '
arrived arbiter{,3,4}.example.org

step "the first witness stops" on arbiter systemctl stop qarb-witness
step "the two new ones carry the vote" within 60 both status_has '^arbiters: 2 of 3 grant'
step "both nodes have it" both votes
step "the first witness starts" on arbiter systemctl start qarb-witness

step "one command removes two witnesses" typed doc/operate/procedures.md '^qarbctl arbiter remove '
arrived arbiter.example.org
remember
step "the last arbiter cannot be removed" not change arbiter remove witness:arbiter.example.org
step "nothing has changed" as_before
step "arbiter2 boots" power_on arbiter2
steady
