# SPDX-License-Identifier: GPL-2.0-or-later
#
# timing --apply --tolerate sets the timers of both links and the transition-delay, a cut passes, and undo takes all back.

totem_has() { on "$1" corosync-cmapctl -g "runtime.config.totem.$2" | grep "= $3\$"; }
says() { on node1 qarbctl "${@:2}" | grep -e "$1"; }
delay_is() { [ "$(on node1 crm_attribute --query --quiet --default=unset --name transition-delay)" = "$1" ]; }
set_token() { on "$1" sed -i "s/^\( *\)transport: knet/&\n\1token: $2/" "${conf:?}"; }
restore() { on "$1" cp /lab/corosync.conf "${conf:?}"; }

for _ in 1 2; do
	step "one command sets the times" says 'transition-delay to 250ms' timing --apply --tolerate=3 --yes
	step "corosync uses the token" both totem_has token 1750
	step "link 0 has its timers" both totem_has interface.0.knet_ping_interval 200
	step "link 1 has its timers" both totem_has interface.1.knet_ping_timeout 875
	step "Pacemaker has the delay" delay_is 250ms
	step "timing names the cut" within 10 says '^  link cut  *3000 ms' timing
	step "a second run has nothing to do" says 'Nothing to do' timing --apply --tolerate=3
	step "the links of node1 are pulled" cables down node1 0 1
	sleep 2.5
	step "the links are back" cables up node1 0 1
	step "corosync has two links" within 30 links_are_up 2
	step "both nodes have the vote" within 10 both votes
	step "undo takes it back" on node2 qarbctl undo --yes
	step "the file is as before" on node1 cmp "${conf:?}" /lab/corosync.conf
	step "the delay is gone" delay_is unset
	step "knet has its own timers again" both totem_has interface.1.knet_ping_timeout 1500
	steady
done

step "the token is shortened by hand" both set_token 1000
step "corosync reloads" on node1 corosync-cfgtool -R
step "health names the command" within 30 says "run 'qarbctl timing --apply'" health
step "that command is run" on node1 qarbctl timing --apply --yes
step "health no longer names it" within 30 not says 'knet' health
step "undo takes it back" on node1 qarbctl undo --yes
step "the file is restored" both restore
step "corosync reloads it" on node1 corosync-cfgtool -R
step "both nodes keep the vote" throughout 5 both votes
steady
