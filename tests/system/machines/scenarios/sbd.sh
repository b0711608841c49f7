# SPDX-License-Identifier: GPL-2.0-or-later
#
# Beside sbd: in a split, the node with the vote fences the other one through sbd, and is not reset itself.

step "the nodes log in to array 2" add_array 2
step "its LUN is for sbd" on node1 sbd -d "$(lun 2)" -1 15 -4 30 create
step "disk init refuses it" not init_disk 2
use_disk 'watchdog: /dev/watchdog'
step "the cluster stops" both on sh -c 'systemctl stop pacemaker && systemctl stop qarbd corosync'
step "sbd is enabled" both on sh -c "echo SBD_DEVICE=$(lun 2) >>/etc/default/sbd && systemctl enable sbd"
step "the cluster starts" both on systemctl start pacemaker
step "both nodes have the vote, and the service runs" healthy
step "qarbd leaves the watchdog to sbd, and says so" health_has node1 "sbd is configured on this node"
step "sbd is the only fence device" fence_with fence_sbd devices "$(lun 2)"
forget_events
serve_on node2
step "a new record of quorum begins" both forget_quorum

step "the nodes are split" cables down node2 0
step "node1 takes over" within 120 serves node1
step "sbd has reset node2" console_has node2 "sysrq: Resetting"
step "node1 has kept quorum" kept_quorum node1
step "it stays up" throughout 10 serves node1
