# SPDX-License-Identifier: GPL-2.0-or-later
#
# The cluster has gone on with a former primary of PAF. The CIB of its returning successor does not demote it.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

make_database
start_at_boot
step "node2 replicates" within 120 is_ready node1
step "it may be promoted" within 30 has_saved_score node2 1000
step "node1 dies" lose_power node1
step "node2 is promoted" within 120 is_writable node2
step "the score of node1 is lowered" within 30 has_lost_its_score node1
step "the CIB of node2 is sure to win" within 10 has_saved_version node2
step "node2 dies too" lose_power node2
step "node1 boots" switch_on node1
step "it waits" within 120 waits_for node1 node2
step "the administrator gives node2 up" on node1 qarbctl alone --others-are-off --yes
step "node1 serves" within 180 is_writable node1
step "it commits a row" sql node1 'insert into t default values'
step "Pacemaker has finished" on node1 crm_resource --wait --timeout=60s
step "the score of node2 is lowered" within 30 has_lost_its_score node2
step "node2 boots, and nobody prepares its database" power_on node2
step "it has got that CIB" within 60 on node2 sh -c 'cibadmin --query | grep admin_epoch=.100'
step "node1 goes on serving" throughout 20 is_writable node1
step "no commit is lost" has_rows node1 1
