# SPDX-License-Identifier: GPL-2.0-or-later
#
# A primary that crashes and is replaced during an outage of the witness does not start alone after a power cut.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

was_fenced() { grep "fences $1" "${shared:?}/events"; }

make_database witness:arbiter.example.org
start_at_boot
step "the start of Pacemaker can be delayed" both add_delay
step "node2 replicates" within 120 is_ready node1
step "it may be promoted" within 30 has_saved_score node2 1000

step "the witness loses power" power_off arbiter
step "node2 relies on the mark of its primary" throughout 20 not has_mark node2
step "node1 will not start Pacemaker" touch "$shared/late"
step "node1 crashes" lose_power node1
rm -f "$shared/node1.off"
step "its Corosync gives node2 quorum, which fences it" within 180 was_fenced node1
step "node1 boots again" within 90 eval 'switch_on node1 && on node1 systemctl -q is-active qarbd'
step "node2 is promoted" within 180 is_writable node2
step "it commits a row" sql node2 'insert into t default values'
step "node1 notes that another Pacemaker runs" within 5 has_mark node1

step "both nodes lose power" both lose_power
step "Pacemaker may start" rm "$shared/late"
step "the witness boots" power_on arbiter
step "node1 boots" switch_on node1
step "it waits for node2, although its slot has the only mark" within 120 waits_for node1 node2
step "Pacemaker does not start" throughout 70 is_held node1
