# SPDX-License-Identifier: GPL-2.0-or-later
#
# With sbd and no disk, the steps in the plan of setup reset no node, and the failover no longer takes 70 s.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"
. "$here/lab/sbd.sh"

planned() { sed -n "s/^  do: $1.*/\1/p" "${lab:?}/plan"; }
pacemaker_waits() { on node1 crm_attribute --name stonith-watchdog-timeout --update "$1"; }
restart_node() { on "$1" sh -c 'systemctl stop pacemaker && systemctl stop corosync && systemctl start pacemaker' && healthy; }

spend_cluster
step "sbd has the timeout for corosync-qdevice" both add_sbd 35
restart
step "the cluster has corosync-qdevice" add_qdevice
step "Pacemaker waits 70 s" pacemaker_waits 70
step "it has no fence device" on node1 crm_resource --delete --resource fence --resource-type primitive
step "the witness gets its command" add_witness arbiter
step "the plan names the gain" prints 'watchdog of only 5 s (now 35 s)' change setup --verbose witness:arbiter.example.org
cp "$lab/printed" "$lab/plan"
step "it leaves sbd enough time for a reset" grep 'set the cluster property .* to 15$' "$lab/plan"

step "sbd gets its timeout" both on sed -i "s/^SBD_WATCHDOG_TIMEOUT.*/$(planned 'set \(SBD_[^ ]*\)')/" /etc/default/sbd
step "node1 restarts its cluster" restart_node node1
step "node2 restarts its cluster" restart_node node2
step "Pacemaker gets its wait" pacemaker_waits "$(planned 'set the cluster property .* to \([0-9]*\)')"
step "corosync reloads" on node1 corosync-cfgtool -R
step "remove refuses" refuses 'sbd' remove
step "no node was reset" throughout 7 not eval 'new_events | grep -v " app "'

lost=$(serving)
step "$lost loses power" power_off "$lost"
step "the other node serves before the old wait would end" within 65 serves "$(other "$lost")"
step "sbd has spared it" not eval "new_events | grep '$(other "$lost") goes down'"
