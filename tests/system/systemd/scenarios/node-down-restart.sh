# SPDX-License-Identifier: GPL-2.0-or-later
#
# With two of three nodes up, `systemctl restart qarbd` costs no quorum, and a stop still hands over.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

has_grace() { on "$1" corosync-cmapctl -g runtime.qarb.grace | grep '= 10000$'; }

# qarbd learns from the saved CIB that Pacemaker fences first.
save_cib() {
	on "$1" sh -c "echo '<cib><configuration><crm_config/>
		<nodes>$(printf '<node id="%s" uname="node%s"/>' 1 1 2 2 3 3)</nodes>
		<resources><primitive id=\"power\" class=\"stonith\" type=\"fence_virsh\"/></resources>
		<constraints/></configuration></cib>' >/var/lib/pacemaker/cib/cib.xml"
}

make_nodes 3 ''
step "setup takes the witness" change setup --algorithm=lms witness:arbiter.example.org
step "the nodes have a fence device" all save_cib
switch_off node3 2
step "the others have a grace" within 60 each node1 node2 -- has_grace
watch_quorum node1 node2
for node in node1 node2; do
	step "qarbd restarts on $node" on $node systemctl restart qarbd
	step "its quorum outlasts the grace" throughout 15 quorate $node
done
no_loss node1 node2
step "the cluster stops on node2" on node2 systemctl stop qarbd corosync
step "node1 is alone" within 30 has_members node1 1
step "it has the vote" within 30 votes node1
no_loss node1
