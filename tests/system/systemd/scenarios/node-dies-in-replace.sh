# SPDX-License-Identifier: GPL-2.0-or-later
#
# While the arbiter is replaced, the other node loses power; then the node does on which the command runs.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

set_up_witness
step "arbiter2 gets its command" add_witness arbiter2
dies_in node2 3 arbiter replace witness:arbiter{,2}.example.org
arrived arbiter2.example.org
dies_in node1 4 arbiter replace witness:arbiter{2,}.example.org
arrived arbiter.example.org
