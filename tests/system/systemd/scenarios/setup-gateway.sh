# SPDX-License-Identifier: GPL-2.0-or-later
#
# setup chooses no gateway, and health advises none. The check works under the unit of qarbd.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

# Each node is the router of the other one.
add_route() { on "$1" ip route replace default via "$2"; }
remove_route() { on "$1" ip route flush exact 0/0; }
check_says() { on "$1" qarbctl heuristics | grep "$2"; }

step "the witness gets its command" add_witness arbiter
step "node1 has a router" add_route node1 10.77.0.2
step "node2 has a router" add_route node2 10.77.0.1
step "a node gets its command" typed doc/arbiters/witness.md '^qarbctl setup witness:'
arrived arbiter.example.org
step "setup has written no gateway" eval "! on node1 grep gateway /etc/corosync/corosync.conf"
step "health has no advice" eval "! told on node1 qarbctl health --accept=fence-unmonitored | grep advice:"
step "the owner chooses one" on node1 qarbctl set --yes gateway=auto
step "node2 pings its router" within 10 check_says node2 '1 of 1 answer: 10.77.0.1'
step "node2 loses its route" remove_route node2
step "node2 is not fit" within 20 check_says node2 'NOT fit'
step "node1 loses its route, too" remove_route node1
