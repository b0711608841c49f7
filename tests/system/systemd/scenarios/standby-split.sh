# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node is in standby, and its cluster links are pulled. It loses the tie, although it has the lowest node id.

vacates node1 pcs node standby node1
sleep 3
step "the links of node1 are pulled" cables down node1 0 1
step "a node is fenced" within 60 eval 'new_events | grep "goes down"'
step "node2 has fenced node1, and goes on serving" happened "node2 fences node1" "node1 goes down"
step "node1 boots" power_on node1
step "its standby ends" pcs node unstandby node1
