# SPDX-License-Identifier: GPL-2.0-or-later
#
# From installed packages to the vote with one command and a shared disk; then a witness replaces the disk.
# Needs: no-device

. "${here:?}/lab/change.sh"
. "$here/lab/disk.sh"

follows_iscsi() { on "$1" systemctl show --property After qarbd | grep -w open-iscsi.service; }
ignores_iscsi() { not follows_iscsi "$1"; }

remember
step "only node1 has the disk" give_disk node1
step "setup refuses that" not change setup /dev/disk/by-id/san1
step "nothing has changed" as_before
step "node2 has the disk, too" give_disk node2
step "a node gets its command" typed doc/start/install.md '^qarbctl setup DEVICE'
arrived /dev/
step "qarbd stops before the iSCSI initiator" both follows_iscsi

step "the witness gets its command" add_witness arbiter
step "it replaces the disk" change arbiter replace /dev/disk/by-id/san1 witness:arbiter.example.org
arrived arbiter.example.org
step "the cluster no longer waits for iSCSI" both ignores_iscsi

step "the disk replaces the witness" change arbiter replace witness:arbiter.example.org /dev/disk/by-id/san1
step "that order is back without a reboot" both follows_iscsi
