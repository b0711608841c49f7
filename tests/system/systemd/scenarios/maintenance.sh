# SPDX-License-Identifier: GPL-2.0-or-later
#
# In maintenance mode the whole stack is stopped on both nodes and started again. The service goes on.

restart_stack() {
	step "maintenance mode begins" pcs property set maintenance-mode=true
	step "$1 stops" on "$1" systemctl stop pacemaker qarb-fence-bridge qarbd corosync
	step "$2 stops" on "$2" systemctl stop pacemaker qarb-fence-bridge qarbd corosync
	step "$1 starts" on "$1" pcs cluster start
	# Long enough for the first node to have the vote and to be the DC.
	step "$1 has quorum alone" within 60 quorate "$1"
	step "$1 has elected itself" within 60 eval "on $1 crm_mon -1 | grep 'Current DC: $1'"
	sleep 5
	step "$2 starts" on "$2" pcs cluster start
	recovers
	step "maintenance mode ends" pcs property set maintenance-mode=
	recovers
}

both_orders restart_stack
