# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios with sbd without a disk.

command -v sbd >/dev/null || skip "sbd is not installed"

# add_sbd NODE SECONDS: sbd gets no watchdog device. It ends its own machine with reboot(2), which is a pid namespace.
add_sbd() {
	on "$1" sh -e -c 'printf "%s\n" SBD_WATCHDOG_DEV=/dev/null SBD_WATCHDOG_TIMEOUT='"$2"' SBD_PACEMAKER=yes \
			SBD_STARTMODE=always SBD_DELAY_START=no SBD_TIMEOUT_ACTION=noflush,reboot \
			SBD_MOVE_TO_ROOT_CGROUP=no SBD_SYNC_RESOURCE_STARTUP=yes >/etc/default/sbd
		systemctl enable sbd'
}

restart() {
	step "the cluster stops" both on sh -c 'systemctl stop pacemaker && systemctl stop corosync'
	step "the cluster starts" both on systemctl start pacemaker
	step "the service runs" within 120 pacemaker_is_ready
	step "sbd runs" both on systemctl is-active sbd
	forget_events
}
