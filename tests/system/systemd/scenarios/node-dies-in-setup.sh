# SPDX-License-Identifier: GPL-2.0-or-later
#
# The other node loses power during setup: before the nodes reload corosync.conf, and after it.
# Needs: no-device only-crmsh

. "${here:?}/lab/change.sh"

for number in 4 6; do
	step "the witness gets its command" add_witness arbiter
	dies_in node2 $number setup witness:arbiter.example.org
	arrived arbiter.example.org
	start_over
done
