# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness and a node are gone. With `alone` the last node serves, also after a reload and a restart of qarbd, until a reboot.

alone() { on node1 qarbctl alone "$@" --yes; }
refuses() {
	on node1 qarbctl "${@:2}" --yes 2>&1 | grep -F "$1"
	[ "${PIPESTATUS[0]}" = 4 ]
}
as_before() { on node1 cmp "${conf:?}" /lab/corosync.conf; }
is_in_force() { on node1 qarbctl status --quick | grep "alone:"; }
is_renewed() { on node1 qarbctl disk dump witness:arbiter.example.org | grep 'renewed by the nodes'; }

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
step "it is not in force" not is_in_force
step "the command gives node1 quorum" alone --others-are-off
step "node1 serves" within 90 serves node1
step "no file has changed" as_before
step "health finds quorum" on node1 sh -c 'qarbctl health | tee /dev/stderr | grep -e "AT RISK" -e UNPROTECTED'
step "a new record of quorum begins" forget_quorum node1
step "a second run does no harm" alone --others-are-off
step "corosync.conf is reloaded" on node1 corosync-cfgtool -R
step "qarbd has taken the reload" throughout 4 is_in_force
step "qarbd restarts" on node1 systemctl restart qarbd
step "it is still in force" within 10 is_in_force
step "there is no way back yet" refuses 'would lose quorum' alone --undo
step "other changes must wait" refuses 'runs alone' timing --apply --token 4000
step "node1 has kept quorum" kept_quorum node1

step "node1 loses power" power_off node1
step "node1 boots" power_on node1
step "its qarbd runs" within 60 on node1 sh -c "qarbctl status --quick | grep 'vote: NO'"
step "it has no quorum" throughout 10 not quorate node1
step "the command is repeated" alone --others-are-off
step "it serves again" within 120 serves node1

step "node2 boots" power_on node2
step "it joins" within 120 nodes_are_online
step "the cluster settles" within 60 pacemaker_is_ready
forget_events
step "it ends by itself" within 30 not is_in_force
step "both nodes have quorum" both quorate
step "an undo has nothing to do" alone --undo
step "the witness is installed again" on arbiter sh -c 'cd /var/lib/qarb-witness && rm lab.* journal.* && systemctl start qarb-witness'
step "the nodes renew its disk" within 60 is_renewed
recovers
step "the log shows that" logged node1 qarbd 'has a renewed disk'
step "so does the timeline" eval "on node1 qarbctl timeline --since=5min | grep 'has a renewed disk'"
step "one command makes a new disk" on node1 qarbctl arbiter replace witness witness:arbiter.example.org --yes
step "that disk is not a renewed one" not is_renewed
recovers

# This time the witness returns first.
lose_both
step "node1 goes on alone" alone --others-are-off
step "node1 serves" within 90 serves node1
step "the witness starts" on arbiter systemctl start qarb-witness
forget_events
step "it ends by itself" within 120 not is_in_force
step "node1 has the vote" votes node1
step "all is as before" as_before
step "node2 boots" power_on node2
recovers
