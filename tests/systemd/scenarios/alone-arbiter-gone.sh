# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness and a node are gone. With `alone` the last node serves, also after a reload and a reboot, and finds its way back.

alone() { on node1 qarbctl alone "$@" --yes; }
refuses() {
	on node1 qarbctl "${@:2}" --yes 2>&1 | grep -F "$1"
	[ "${PIPESTATUS[0]}" = 4 ]
}
# On a busy machine the command can be over before the signal arrives.
killed_in() {
	on node1 interrupt KILL "[$1/" qarbctl alone "$2" --yes
	[[ $? =~ ^(137|0)$ ]]
}
as_before() { on node1 cmp "${conf:?}" /lab/corosync.conf && on node1 test ! -e /var/lib/qarb/alone.conf; }
no_maintenance() { ! on node1 cibadmin --query --scope crm_config | grep maintenance; }

lose_both() {
	step "the witness stops" on arbiter systemctl stop qarb-witness
	step "node2 loses power" power_off node2
	step "node1 loses quorum" within 60 not quorate node1
	step "the service stops" within 60 not serves node1
}

serve_on node1
step "it refuses while node2 is a member" refuses 'no node is off' alone --others-are-off

lose_both
step "a dry run changes nothing" alone --others-are-off --dry-run
step "all is as before" as_before
step "the command is killed" killed_in 2 --others-are-off
step "the same command gives node1 quorum" alone --others-are-off
step "node1 serves" within 90 serves node1
step "the file is valid, and check says what is left to do" on node1 sh -c 'qarbctl check | grep "alone --undo"'
step "health finds quorum" on node1 sh -c 'qarbctl health | tee /dev/stderr | grep -e "AT RISK" -e UNPROTECTED'
step "a new record of quorum begins" forget_quorum node1
step "a second run does no harm" alone --others-are-off
step "corosync.conf is reloaded" on node1 corosync-cfgtool -R
step "there is no way back yet" refuses 'would lose quorum' alone --undo
step "other changes must wait" refuses 'runs alone' timing --apply --token 4000
step "node1 has kept quorum" kept_quorum node1

step "node1 loses power" power_off node1
step "node1 boots" power_on node1
step "it serves again" within 120 serves node1

step "node2 boots" power_on node2
step "it joins" within 120 nodes_are_online
step "the cluster settles" within 60 pacemaker_is_ready
forget_events
step "the way back is killed" killed_in 2 --undo
step "the same command finishes it" alone --undo
step "all is as before" as_before
step "maintenance mode is off" no_maintenance
step "both nodes have quorum" both quorate
step "a second run has nothing to do" alone --undo
step "the witness is installed again" on arbiter sh -c 'cd /var/lib/qarb-witness && rm lab.* journal.* && systemctl start qarb-witness'
step "one command initialises it" on node1 qarbctl arbiter replace witness witness:arbiter.example.org --yes
recovers

# This time the witness returns first.
lose_both
step "node1 goes on alone" alone --others-are-off
step "node1 serves" within 90 serves node1
step "the witness starts" on arbiter systemctl start qarb-witness
step "node1 has the vote" within 60 votes node1
forget_events
step "it gives the votes back" alone --undo
step "all is as before" as_before
step "node2 boots" power_on node2
recovers
