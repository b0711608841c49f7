# SPDX-License-Identifier: GPL-2.0-or-later
#
# With cold_start: last, the node that stopped first waits and fences nobody. The one that stopped last starts alone.

step "cold_start is last" pcs quorum device update model cold_start=last --force
recovers
vacates node1 pcs cluster stop node1
sleep 5
step "node2 stops last" pcs cluster stop node2 --force
step "the service has stopped" happened "app stops on node2"

step "node1 starts alone" pcs cluster start node1
step "its qarbd runs" within 10 on node1 systemctl is-active qarbd
step "it gets no quorum" throughout 50 not quorate node1
undisturbed
step "node1 stops" pcs cluster stop node1 --force

step "node2 starts alone" pcs cluster start node2
step "node2 serves" within 120 serves node2
step "node1 boots" power_on node1
recovers "node2 fences node1" "node1 goes down" "app starts on node2"
