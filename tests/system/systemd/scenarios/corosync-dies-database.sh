# SPDX-License-Identifier: GPL-2.0-or-later
#
# A primary whose Corosync has died and that gets no quorum is stopped, because the next Pacemaker does not wait.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

cut_qnetd() {
	on node1 nft 'add table inet cut; add chain inet cut out { type filter hook output priority 0; }; add rule inet cut out tcp dport 5403 drop'
}

# corosync_dies COMMAND: the command ends a Pacemaker without a controller, which stops nothing and exits with 0.
corosync_dies() {
	step "node1 serves" within 180 is_writable node1
	step "Pacemaker has finished" on node1 crm_resource --wait --timeout=60s
	step "the last round leaves no trace" on node1 rm -f /run/qarb-services-left
	step "node1 loses the qnetd" cut_qnetd
	step "its Corosync dies" on node1 systemctl kill --signal=KILL corosync
	step "the controller ends" within 20 not on node1 pidof pacemaker-controld
	step "the administrator runs: $1" on node1 sh -c "$1"
	step "node1 stops serving" within 60 not is_writable node1
	step "Pacemaker has finished again" on node1 crm_resource --wait --timeout=60s
	step "the qnetd is back" on node1 nft delete table inet cut
}

make_database
start_at_boot
step "node2 loses power" lose_power node2
step "it is fenced" within 60 grep 'node1 fences node2' "${shared:?}/events"
corosync_dies 'systemctl restart corosync'
step "the units are disabled, so systemd forgets them when they stop" on node1 systemctl disable corosync corosync-qdevice pacemaker
corosync_dies 'pcs cluster stop --force; pcs cluster start'
step "there is no fence bridge, as without the package qarb-pacemaker" on node1 systemctl mask --now qarb-fence-bridge
corosync_dies 'systemctl restart corosync'
step "no node has fenced itself" nobody_fenced_itself
