# SPDX-License-Identifier: GPL-2.0-or-later
#
# timing --apply changes the token and the times together, upwards and back. qarbd keeps running, and a failover works.

token_is() { on "$1" corosync-cmapctl -g runtime.config.totem.token | grep "= $2\$"; }
says() { on node1 qarbctl "${@:2}" | grep -e "$1"; }
no_warning() { ! on "$1" qarbctl status | grep -e '^warning' -e '^error'; }

pids=$(main_pid node1 && main_pid node2)
step "a dry run shows the times" says '^  dead_ms  .*  7500$' timing --apply --token 10000 --dry-run
step "it has changed nothing" on node1 cmp "${conf:?}" /lab/corosync.conf
for token in 10000 2000 3000; do
	step "one command sets the token to $token" on node1 qarbctl timing --apply --token $token --yes
	step "corosync uses it" both token_is $token
	step "qarbd uses its times" within 10 both status_has "^timings: dead $((token * 3 / 4)) ms.* timeout $((token * 3 / 8)),"
	step "both nodes keep the vote" throughout 10 both votes
	step "no node warns" within 30 both no_warning
	step "a second run has nothing to do" says 'Nothing to do' timing --apply --token $token
	steady
done
step "qarbd was not restarted" test "$pids" = "$(main_pid node1 && main_pid node2)"

lost=$(serving) left=$(idle)
step "$lost loses power" power_off "$lost"
step "$left serves" within 90 serves "$left"
step "it has never lost quorum" kept_quorum "$left"
step "with a node missing, the command refuses" not on "$left" qarbctl timing --apply --token 4000 --yes
step "$lost boots" power_on "$lost"
recovers "$lost goes down" "$left fences $lost" "app starts on $left"
