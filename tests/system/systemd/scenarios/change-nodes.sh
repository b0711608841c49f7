# SPDX-License-Identifier: GPL-2.0-or-later
#
# Without pcs and crmsh, a node with two votes is added and removed, as procedures.md says. No member loses quorum.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

remove_tools() { on "$1" rm /usr/sbin/pcs /usr/sbin/crm; }

make_nodes 2 '    two_node: 1\n' '    config_version: 1\n'
step "the nodes have neither pcs nor crm" all remove_tools
step "setup takes the witness" change setup witness:arbiter.example.org
step "the settings of the pair are saved" all save_settings pair
watch_quorum node1 node2
add_node3 --votes=2
step "it starts" on node3 systemctl enable --now corosync qarbd
step "all three have the vote" within 90 each node1 node2 node3 -- votes
step "the quorum is that of four votes" each node1 node2 node3 -- quorum_is 4
step "the cluster is healthy" within 30 answers 0 HEALTHY node3 health --check

step "a member is not removed" answers 4 'node3 is a member' node1 node remove --yes node3
step "only its corosync stops" on node3 sh -c 'systemctl disable corosync && corosync-cfgtool -H --force'
step "nor is a node whose qarbd runs" within 30 answers 4 'node3 is not off' node1 node remove --yes node3
step "its qarbd stops" on node3 systemctl disable --now qarbd
no_loss node1 node2
step "one command removes it" typed doc/operate/procedures.md '^qarbctl node remove '
step "the pair has its old file and its old votes" within 10 all has_settings pair

switch_off node2 1
step "node1 has the vote" within 60 votes node1
step "a dead node is removed" change node remove node2
step "node1 has quorum by itself" quorum_is node1 1
