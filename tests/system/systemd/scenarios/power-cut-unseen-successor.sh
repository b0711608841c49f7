# SPDX-License-Identifier: GPL-2.0-or-later
#
# A primary that reboots and is replaced during an outage of the witness does not start alone after a power cut.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

make_database witness:arbiter.example.org
start_at_boot
step "node2 replicates" within 120 is_ready node1
step "it may be promoted" within 30 has_saved_score node2 1000

step "the witness loses power" power_off arbiter
step "node2 relies on the mark of its primary" throughout 20 not has_mark node2
step "Pacemaker stops on node1" on node1 systemctl stop pacemaker
step "node2 is promoted" within 60 is_writable node2
step "node1 loses power" lose_power node1
step "it boots" switch_on node1
step "node2 is the primary, and node1 replicates" within 180 eval 'is_writable node2 && streams node2'
step "node1 keeps its mark, because it cannot read its slot" throughout 5 has_mark node1
step "node2 has none" not has_mark node2

step "node1 begins to lag" lag node1
step "node2 commits a row" sql node2 'insert into t default values'
step "both nodes lose power" both lose_power
step "the witness boots" power_on arbiter
step "node1 boots" switch_on node1
step "it waits for node2, although only its own slot shows a primary" within 120 waits_for node1 node2
step "node2 boots" power_on node2
step "it is the primary again" within 180 is_writable node2
step "no commit is lost" has_rows node2 1
