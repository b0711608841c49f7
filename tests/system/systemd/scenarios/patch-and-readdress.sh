# SPDX-License-Identifier: GPL-2.0-or-later
#
# Patch day and each kind of new address, as procedures.md says. The service stops only to leave the node that is patched.
# Needs: own-cluster

. "${here:?}/lab/change.sh"
# shellcheck disable=SC2034 # for install_qarb
from_source=yes

page=doc/operate/procedures.md
goes_on() { step "health lets the next machine follow" told follow $page "$1" '^qarbctl health --wait=300'; }
agree_on_evictions() {
	on "$1" qarbctl set | grep -x evict_after_ms=60000 && on "$1" qarbctl status --verbose | grep 'after 60000 ms of silence'
}

patch_node() {
	vacates "$1" on "$1" pcs cluster stop
	step "$1 reboots" reboots "$1" on "$1" systemctl --no-block reboot
	step "it is back" power_on "$1"
	goes_on "$(other "$1")"
	undisturbed "$1 goes down"
}

# The witness keeps its host key under its new name.
learn_name() {
	on "$1" sh -c 'echo 10.79.0.3 quorum.example.org >>/etc/hosts &&
		sed -n "s/^arbiter.example.org/quorum.example.org/p" ~/.ssh/known_hosts | tee -a ~/.ssh/known_hosts | grep -q .'
}
follow_name() { on "$1" sed -i 's/^10.77.0.2 /10.77.0.12 /' /etc/hosts; }

make_cluster --enable
step "qarb is installed on the nodes" both install_qarb
set_up_witness
step "Corosync has the long wait" within 60 eval 'on node1 corosync-cmapctl -g quorum.device.sync_timeout | grep "= 30000"'
step "set and status name the same time" both agree_on_evictions

goes_on node1
step "the third machine reboots" reboots arbiter on arbiter systemctl --no-block reboot
step "it is back" power_on arbiter
goes_on node1
steady "arbiter goes down"
first=$(idle)
patch_node "$first"
patch_node "$(other "$first")"
serve_on node1
step "a new record of quorum begins" both forget_quorum

step "the witness has a second name" both learn_name
step "the nodes take that name" typed $page '^qarbctl arbiter replace .* witness:quorum'
arrived quorum.example.org

step "the cluster gets a link" follow $page node1 '^pcs cluster link add '
step "it is connected" within 30 links_are_up 3
step "an old link goes" follow $page node1 '^pcs cluster link delete '
step "two links are left" within 30 links_are_up 2
goes_on node1
steady

step "node2 stops its cluster" on node2 pcs cluster stop
step "it gets another address" on node2 sh -c 'ip addr del 10.77.0.2/24 dev eth0 && ip addr add 10.77.0.12/24 dev eth0'
step "its name follows" both follow_name
step "it leaves the node list" typed $page '^qarbctl node remove --temporary node2'
step "it comes back with that address" typed $page '^qarbctl node add node2 '
step "it gets the file" follow $page node1 '^scp /etc/corosync/corosync.conf '
step "it starts its cluster" on node2 pcs cluster start
goes_on node1
step "both links are connected" within 30 links_are_up 2
undisturbed
