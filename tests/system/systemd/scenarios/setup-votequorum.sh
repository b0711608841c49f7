# SPDX-License-Identifier: GPL-2.0-or-later
#
# votequorum keeps its options until it restarts. setup refuses auto_tie_breaker, and it and health name wait_for_all.
# Needs: own-cluster

# shellcheck source=../lab/nodes.sh
. "${here:?}/lab/nodes.sh"

says() { told on "$1" qarbctl "${@:3}" | grep -e "$2"; }
restart_node() { on "$1" systemctl restart corosync && within 60 all has_members 2 && within 60 all votes; }

make_nodes 2 '    auto_tie_breaker: 1\n'
step "the option leaves the file" all on sed -i /auto_tie_breaker/d "${conf:?}"
step "corosync reloads it" on node1 corosync-cfgtool -R
step "setup refuses" exits 4 change setup witness:arbiter.example.org
step "it names the option" says node1 'still runs with auto_tie_breaker' setup --dry-run witness:arbiter.example.org

make_nodes 2 '    two_node: 1\n'
watch_quorum node1 node2
step "setup does not warn of what two_node implies" not says node1 '^warning: .*wait_for_all' setup --yes witness:arbiter.example.org
step "the cluster is healthy" within 20 all says HEALTHY health
step "crm writes two_node" all on sed -i 's/^    provider:.*/&\n    two_node: 1/' "$conf"
step "setup corrects that" change setup witness:arbiter.example.org
step "two_node is gone" not on node2 grep two_node "$conf"
step "the cluster is healthy" within 20 all says HEALTHY health
no_loss "${nodes[@]}"

make_nodes 2 '    two_node: 1\n    wait_for_all: 1\n'
step "setup asks for a restart" says node1 '^warning: node2: .*wait_for_all.*stop and start' setup --yes witness:arbiter.example.org
step "health does, too" within 20 all says '^problem: .*wait_for_all' health
for node in "${nodes[@]}"; do
	step "corosync restarts on $node" restart_node "$node"
done
step "the cluster is healthy" within 20 all says HEALTHY health
step "node2 loses power" power_off node2
step "node1 goes on" within 60 eval 'tally node1 | grep -x "Nodes: 1" && quorate node1'
step "the witness stops" on arbiter systemctl stop qarb-witness
step "node1 loses quorum" within 90 not quorate node1
step "the witness returns" on arbiter systemctl start qarb-witness
step "node1 has quorum again" within 60 quorate node1
