# SPDX-License-Identifier: GPL-2.0-or-later
#
# pcs shows the state of the device, although corosync-qdevice was installed before setup/machine ran.

step "corosync-qdevice is installed" on node1 dpkg --status corosync-qdevice
step "pcs shows the vote" eval "pcs quorum device status | grep '^vote: YES'"
step "setup/machine runs again" set_up node1
recovers
step "pcs still shows the vote" eval "pcs quorum device status | grep '^vote: YES'"
step "the tool of corosync-qdevice is kept" on node1 test -x /usr/sbin/corosync-qdevice-tool.distrib
