# SPDX-License-Identifier: GPL-2.0-or-later
#
# With sbd and no disk, setup and health demand times that cover a qnetd. The pair moves to a witness, and a short outage resets nobody.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"
. "$here/lab/sbd.sh"

sbd_pids() { main_pid node1 sbd && main_pid node2 sbd; }
same_sbd() { sbd_pids | diff "${lab:?}/sbd-pids" -; }
pacemaker_waits() { on node1 crm_attribute --name stonith-watchdog-timeout --update "$1" && sleep 3; }
is_covered() { on "$1" qarbctl health | grep 'sbd covers'; }
advises_witness() { on "$1" qarbctl health | grep 'do: .*timeout) to 70s.*setup witness:HOST'; }
has_no_such_advice() { on "$1" qarbctl health --output-as=json >"$lab/$1.health" && ! grep take-witness "$lab/$1.health"; }

spend_cluster
step "sbd has the timeout for corosync-qdevice" both add_sbd 35
restart
step "the cluster has corosync-qdevice" add_qdevice
step "Pacemaker relies on sbd" pacemaker_waits 69
step "it has no fence device" on node1 crm_resource --delete --resource fence --resource-type primitive
step "a new record of quorum begins" both forget_quorum
sbd_pids >"$lab/sbd-pids"

step "setup names the value to raise" refuses 'watchdog-timeout) to 70s' setup
step "Pacemaker waits for so long" pacemaker_waits 70
step "setup takes the qnetd over" prints 'keeps quorum for 11' change setup
step "health shows the cover" within 60 both is_covered
step "the wait is shortened again" pacemaker_waits 69
step "health advises a witness" within 60 both advises_witness
step "the witness gets its command" add_witness arbiter
step "a node gets its command" typed doc/arbiters/witness.md '^qarbctl setup witness:'
arrived arbiter.example.org
step "corosync-qnetd stops" on arbiter systemctl stop corosync-qnetd
step "health has no such advice any more" within 60 both has_no_such_advice
last=$(serving) lost=$(idle)
step "the service stays for longer than the watchdog's timeout" throughout 40 serves "$last"
step "the same sbd runs on both nodes" same_sbd
steady

# With a qnetd and these times, this costs the last node its quorum for 41 s, and sbd resets it.
step "$last loses its path to the third machine" cables down "$last" 2
step "$lost loses power" power_off "$lost"
sleep 5
step "the path returns" cables up "$last" 2
sleep 10
step "$last has quorum soon" within 10 quorate "$last"
step "it keeps quorum beyond the watchdog's timeout" throughout 40 quorate "$last"
step "it serves" within 90 serves "$last"
step "sbd has spared it" not eval "new_events | grep '$last goes down'"
