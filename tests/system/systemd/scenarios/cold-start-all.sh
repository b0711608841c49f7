# SPDX-License-Identifier: GPL-2.0-or-later
#
# With cold_start: all, no node starts alone after a full stop. A cluster that runs still survives the loss of a node.

step "cold_start is all" set_key cold_start all
recovers
vacates node1 pcs cluster stop node1
step "node2 keeps quorum" throughout 5 quorate node2
step "node2 stops last" pcs cluster stop node2 --force
step "the service has stopped" happened "app stops on node2"

for node in node2 node1; do
	step "$node starts alone" pcs cluster start $node
	step "its qarbd runs" within 10 on $node systemctl is-active qarbd
	step "it gets no quorum" throughout 50 not quorate $node
	undisturbed
	[ $node = node1 ] || step "$node stops" pcs cluster stop $node --force
done

step "node2 joins" pcs cluster start node2
step "the cluster starts" healthy
node=$(serving)
undisturbed "app starts on $node"

step "$node loses power" power_off "$node"
survivor=$(other "$node")
step "$survivor takes over" within 60 serves "$survivor"
step "$node boots" power_on "$node"
recovers "$node goes down" "$survivor fences $node" "app starts on $survivor"

# An administrator knows that node2 is off, and starts node1 against the key.
vacates node2 pcs cluster stop node2
step "node1 stops last" pcs cluster stop node1 --force
step "node2 is switched off" power_off node2
step "node1 starts alone" pcs cluster start node1
step "it waits" throughout 10 not quorate node1
step "cold_start becomes any" on node1 sh -c "sed -i 's/cold_start: all/cold_start: any/' ${conf:?} && corosync-cfgtool -R"
step "node1 serves" within 60 serves node1
step "cold_start is all again" on node1 sh -c "sed -i 's/cold_start: any/cold_start: all/' $conf && corosync-cfgtool -R"
step "node2 boots" power_on node2
recovers "app stops on node1" "node2 goes down" "node1 fences node2" "app starts on node1"
