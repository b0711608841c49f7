# SPDX-License-Identifier: GPL-2.0-or-later
#
# By default, a node that starts alone after a full stop gets the vote, fences the other node and serves.

vacates node2 pcs cluster stop node2
step "node1 stops last" pcs cluster stop node1 --force
step "node2 starts alone" pcs cluster start node2
step "node2 serves" within 120 serves node2
step "node1 boots" power_on node1
recovers "app stops on node1" "node2 fences node1" "node1 goes down" "app starts on node2"
