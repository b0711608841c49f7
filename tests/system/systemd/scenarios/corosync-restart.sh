# SPDX-License-Identifier: GPL-2.0-or-later
#
# systemctl restarts corosync, and with it Pacemaker and qarbd, on one node after the other.

restart() {
	local pid
	pid=$(main_pid "$1")
	vacates "$1" on "$1" systemctl restart corosync
	recovers
	step "qarbd was restarted" test "$pid" != "$(main_pid "$1")"
}

in_turn restart
