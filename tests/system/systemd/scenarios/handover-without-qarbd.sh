# SPDX-License-Identifier: GPL-2.0-or-later
#
# With a qnetd, a primary that hands over to a node without qarbd is not the last node, and knows that it is outdated.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

has_record() { on "$1" test -e /var/lib/qarb/last-node; }

make_database
start_at_boot
step "node2 replicates" within 120 is_ready node1
step "its Pacemaker stops" on node2 systemctl stop pacemaker
step "node1 is the last node" within 30 has_record node1
step "qarbd stops on node2" on node2 systemctl stop qarbd
step "its Pacemaker starts again" on node2 systemctl start pacemaker
step "node1 is no longer the last node" within 90 not has_record node1
step "node2 may be promoted" within 120 has_saved_score node2 1000
step "Pacemaker has finished" on node1 crm_resource --wait --timeout=60s

step "Pacemaker stops on node1" on node1 systemctl stop pacemaker
step "node2 is promoted" within 120 is_writable node2
step "it commits a row" sql node2 'insert into t default values'
step "node1 knows that it is outdated" within 30 has_mark node1
step "both nodes lose power" both lose_power
step "node1 boots" switch_on node1
step "it waits for node2" within 120 waits_for node1 node2
step "Pacemaker does not start" stays_held node1
step "node2 boots" power_on node2
step "it is the primary again" within 180 is_writable node2
step "no commit is lost" has_rows node2 1
