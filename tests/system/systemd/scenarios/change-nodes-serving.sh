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
is_in_cib() { on node1 cibadmin --query --scope nodes | grep node3; }
has_fencing() { on node1 cibadmin --query --scope configuration | grep fence-node3; }

# A controller that shares its processor with crm_node, and never preempts it, finds that client gone before it has read
# the request. A busy machine does the same by chance.
cpu=$(taskset -cp $$ | grep -o '[0-9]*$')
slow_down_controller() {
	local pid
	pid=$(on "$1" pidof pacemaker-controld) && on "$1" taskset -cp "$cpu" "$pid" && on "$1" chrt --batch -p 0 "$pid"
}
remove_node3() (taskset -cp "$cpu" "$BASHPID" && typed doc/operate/procedures.md '^qarbctl node remove ')

set_up_witness
add_node3 --votes=2 "${links[@]}"
step "it starts" on node3 systemctl start pacemaker qarbd
step "it has the vote" within 90 votes node3
step "Pacemaker takes it" within 120 is_online node3
[ "$tool" != pcs ] || step "it gets a fence device and a level" add_fencing
steady
step "Pacemaker keeps a node that is online" exits 4 told on node1 qarb-crm forget node3
step "its cluster stops" on node3 sh -c 'systemctl stop pacemaker && systemctl stop qarbd qarb-fence-bridge corosync'
step "Pacemaker keeps a node of the nodelist" exits 4 told on node1 qarb-crm forget node3
step "the controllers are slow" both slow_down_controller
step "one command removes it" remove_node3
step "node1 has forgotten it" not is_listed node1
step "node2 has forgotten it" not is_listed node2
step "so has the CIB" not is_in_cib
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
