# SPDX-License-Identifier: GPL-2.0-or-later
#
# On a cluster of pcs or crmsh, qarbctl adds and removes a node with two votes. The service goes on, and nobody is fenced.
# Needs: no-device

. "${here:?}/lab/change.sh"

links=(node3)
[ "${tool:?}" != pcs ] || links=(10.77.0.7 10.78.0.7)
is_online() { on node1 crm_mon -1 | grep "Online: .* $1 "; }
add_fencing() { pcs stonith create fence-node3 fence_lab pcmk_host_list=node3 --force && pcs stonith level add 1 node3 fence-node3; }
is_listed() { on "$1" crm_node --list | grep -w node3; }
is_forgotten() { follow doc/operate/procedures.md node1 '^crm_node --remove ' && ! is_listed node1 && ! is_listed node2; }
is_in_cib() { on node1 cibadmin --query --scope nodes | grep node3; }
has_fencing() { on node1 cibadmin --query --scope configuration | grep fence-node3; }

set_up_witness
add_node3 --votes=2 "${links[@]}"
step "it starts" on node3 systemctl start pacemaker qarbd
step "it has the vote" within 90 votes node3
step "Pacemaker takes it" within 120 is_online node3
[ "$tool" != pcs ] || step "it gets a fence device and a level" add_fencing
steady
step "its cluster stops" on node3 sh -c 'systemctl stop pacemaker && systemctl stop qarbd qarb-fence-bridge corosync'
step "one command removes it" typed doc/operate/procedures.md '^qarbctl node remove '
step "Pacemaker forgets it" within 30 is_forgotten
if [ "$tool" = pcs ]; then
	step "its fencing levels are deleted" follow doc/operate/procedures.md node1 '^pcs stonith level clear '
	step "so is its fence device" follow doc/operate/procedures.md node1 '^pcs stonith delete '
	step "no fencing is left for it" not has_fencing
fi
step "nothing of the change is left over" is_finished
step "the cluster is healthy" told on node1 qarbctl health --wait=60
step "node3 is switched off" power_off node3
undisturbed 'node3 goes down'
step "the cluster stops and starts on node2" on node2 sh -c 'systemctl stop pacemaker && systemctl start pacemaker'
step "node2 has joined" within 120 is_online node2
step "node3 has not returned to the CIB" not is_in_cib
spend_cluster
