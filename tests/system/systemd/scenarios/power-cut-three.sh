# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF on three nodes, two standbys that lagged wait for the primary after a power cut, and a reboot waits for nobody.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

standbys() { each node2 node3 -- "$@"; }
all_are_online() { on node1 crm_mon -1 | grep 'Online: \[ node1 node2 node3 \]'; }
waits() { waits_for "$1" node1 && is_held "$1"; }
restarts() { reboots "$1" on "$1" systemctl reboot && switch_on "$1"; }

make_three() {
	make_nodes 3 ''
	step "the first election will be short" all shorten_first_election
	step "Pacemaker starts" all on systemctl enable --now pacemaker
	prepare_copies node2 node3
	step "all nodes have joined" within 120 all_are_online
	step "the first election after a boot is short" within 120 on node1 crm_attribute --name dc-deadtime --update 8s
	step "the cluster gets a fence device" add_fencing
	step "it knows node3" on node1 crm_resource --resource fence --set-parameter pcmk_host_list --parameter-value 'node1 node2 node3'
	step "the cluster gets the template" load_template
	step "node1 is promoted" within 120 is_primary node1
	step "qarb becomes the quorum device" change setup witness:arbiter.example.org
}

all_lose_power() {
	step "both standbys replicate" within 120 all_stream node1
	step "the cluster is healthy" within 120 is_ready node1
	step "they begin to lag" standbys lag
	step "node1 commits a row" sql node1 'insert into t default values'
	step "all nodes lose power" all lose_power
}

make_three
all_lose_power
standby_waits
step "node3 boots" switch_on node3
step "it waits too" within 120 waits node3
for node in node2 node3; do
	step "$node reboots" restarts $node
	step "both standbys wait again" within 120 standbys waits
done
step "Pacemaker has not started" standbys is_held
primary_returns 1

step "both standbys replicate" within 120 all_stream node1
step "node3 loses power" lose_power node3
step "node2 reboots while node1 serves" restarts node2
step "it replicates again, without a wait for node3" within 120 streams node1
step "node3 boots" power_on node3

all_lose_power
step "the standbys boot together" standbys switch_on
step "they wait" within 120 standbys waits
step "the administrator gives node1 up, on one node" on node3 qarbctl alone --others-are-off --yes
step "a standby is promoted" within 120 eval 'is_writable node2 || is_writable node3'
step "no node has fenced itself" nobody_fenced_itself
