# SPDX-License-Identifier: GPL-2.0-or-later
#
# With the model qarb, pcs shows the device by the tool of corosync-qdevice, and a misspelt key takes the vote from nobody.

shows() { pcs quorum device status --full | grep -e "$1"; }
pids() { main_pid node1 && main_pid node2; }

step "the tool is that of corosync-qdevice" on node1 dpkg --verify corosync-qdevice
step "pcs shows the state" shows '^State:\s*Connected$'
step "pcs shows the vote" shows '^vote: YES'
step "setup/machine runs again" set_up node1
recovers
step "pcs still shows the vote" shows '^vote: YES'

before=$(pids)
step "pcs fails with a key that qarbd does not know" not pcs quorum device update model host=elsewhere --force
step "both nodes keep the vote" throughout 5 both votes
step "no qarbd was restarted" test "$before" = "$(pids)"
step "pcs removes the key" pcs quorum device update model host= --force
recovers
step "the stand-in runs again" both on systemctl is-active corosync-qdevice
steady
