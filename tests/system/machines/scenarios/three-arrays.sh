# SPDX-License-Identifier: GPL-2.0-or-later
#
# With three arbiters and one array dead, qarbd restarts with the vote, and a failover works.

for a in 1 2 3; do
	((a == 1)) || step "the nodes log in to array $a" add_array $a
	step "LUN $a becomes a quorum disk" init_disk $a
done
step "corosync.conf names them" configure 'arbiter_a: san1' 'arbiter_b: san2' 'arbiter_c: san3'
start_qarb
from=$(serving) to=$(idle)

step "array 1 dies" array 1 dies
step "the nodes keep the vote" throughout 10 both votes
step "qarbd restarts on $to" eval "patience=60 on $to systemctl restart qarbd"
step "it has the vote again" within 30 votes "$to"
step "the old worker still hangs" eval "on $to ps -o stat= -C qarbd-disk0 | grep ^D"
steady

step "$from loses its power" power_off "$from"
step "$to takes over" within 60 serves "$to"
step "it has kept quorum" kept_quorum "$to"
undisturbed "$from goes down" "$to fences $from" "app starts on $to"
step "array 1 returns" array 1 returns
step "it is used again" within 90 status_has "$to" '^arbiters: 3 of 3'
