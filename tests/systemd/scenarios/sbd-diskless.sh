# SPDX-License-Identifier: GPL-2.0-or-later
#
# With sbd and no disk, timing --apply refuses a token that would reset the nodes, until sbd runs with a longer timeout.
# Needs: own-cluster

command -v sbd >/dev/null || skip "sbd is not installed"

# sbd gets no watchdog device. It ends its own machine with reboot(2), and the machine is a pid namespace.
add_sbd() {
	on "$1" sh -e -c 'printf "%s\n" SBD_WATCHDOG_DEV=/dev/null SBD_WATCHDOG_TIMEOUT=5 SBD_PACEMAKER=yes \
			SBD_STARTMODE=always SBD_DELAY_START=no SBD_TIMEOUT_ACTION=noflush,reboot \
			SBD_MOVE_TO_ROOT_CGROUP=no SBD_SYNC_RESOURCE_STARTUP=yes >/etc/default/sbd
		systemctl enable sbd'
}
restart() {
	step "the cluster stops" both on sh -c 'systemctl stop pacemaker && systemctl stop corosync'
	step "the cluster starts" both on systemctl start pacemaker
	step "both nodes have the vote, and the service runs" healthy
	step "sbd runs" both on systemctl is-active sbd
	forget_events
}
apply() { on node1 qarbctl timing --apply --token 10000 --yes; }
refuses() { ! apply >"${lab:?}/said" 2>&1 && grep -F "$1" "$lab/said"; }
knet_waits() { on "$1" corosync-cmapctl -g runtime.config.totem.interface.0.knet_ping_timeout | grep "= $2\$"; }

make_cluster --enable
add_qarb qarb
step "sbd is enabled" both add_sbd
restart
step "a token of 10 s is refused" refuses 'SBD_WATCHDOG_TIMEOUT = 5'
step "the timeout is raised in sbd's file" both on sed -i 's/TIMEOUT=5/TIMEOUT=10/' /etc/default/sbd
step "the token is refused while the old sbd runs" refuses 'was edited after sbd started'
undisturbed
restart
step "now the token is accepted" apply
step "knet has the timers of that token" both knet_waits 5000
step "both nodes keep the vote" throughout 20 both votes
undisturbed
