# SPDX-License-Identifier: GPL-2.0-or-later
#
# timing --apply goes to the profile fast-patient, which survives a link cut of 12 s, and back to the default.

totem_has() { on "$1" corosync-cmapctl -g "runtime.config.totem.$2" | grep "= $3\$"; }
timing_has() { on "$1" qarbctl timing | grep "$2"; }
no_warning() { ! on "$1" qarbctl status | grep -e '^warning' -e '^error'; }
names_consensus() { on node1 grep consensus "${conf:?}" || on node2 grep consensus "$conf"; }
has_delay() { on node1 crm_attribute --query --name transition-delay; }
nothing_to_do() { on node1 qarbctl timing --apply --profile "$1" | grep 'Nothing to do'; }

refuses() { on node1 qarbctl timing --apply --profile fast-patient --yes 2>&1 | grep "$1"; }
health_has() { on "$1" qarbctl health | grep "$2"; }

# detour add|del: node2 reaches the witness through the interface of link 0.
detour() { on node2 ip route "$1" 10.79.0.3 via 10.77.0.3; }

# While the question waits, the file of node2 gets a comment.
edit_survives() {
	on node1 sh -c "(until grep -qs 'Go on' /run/asked; do sleep 0.2; done
		ssh node2 'echo \"# edited\" >>${conf:?}' </dev/null; echo y) |
		qarbctl timing --apply --profile fast >/run/asked 2>&1; cat /run/asked" | grep 'node2: .* was edited meanwhile' &&
		on node2 grep '^# edited' "$conf" && on node2 sed -i '/^# edited/d' "$conf"
}

# It looks as if sbd ran, with a disk that has a watchdog timeout of 5 s and a msgwait of 10 s.
feign_sbd() {
	on "$1" sh -e -c 'touch /etc/default/sbd /run/sbd.pid
		echo SBD_DEVICE=/var/lib/sbd-disk >>/etc/default/sbd
		printf "SBD_SBD_\2\377\0\0\0\0\2\0\0\0\0\5\0\0\0\2\0\0\0\1\0\0\0\12" >/var/lib/sbd-disk
		truncate -s 1M /var/lib/sbd-disk'
}
forget_sbd() { on "$1" sh -c 'rm /run/sbd.pid /var/lib/sbd-disk && sed -i /sbd-disk/d /etc/default/sbd'; }

# switch_to PROFILE TOKEN CONSENSUS DEAD_MS
switch_to() {
	step "one command sets the profile $1" on node1 qarbctl timing --apply --profile "$1" --yes
	step "corosync uses its token" both totem_has token "$2"
	step "corosync uses its consensus" both totem_has consensus "$3"
	step "qarbd uses its times" within 10 both status_has "^timings: dead $4 ms"
	step "both nodes keep the vote" throughout 10 both votes
	step "no node warns" within 30 both no_warning
	step "a second run has nothing to do" nothing_to_do "$1"
	steady
}

pids=$(main_pid node1 && main_pid node2)
step "an edit while the question waits is not overwritten" edit_survives
step "node2 has only one path" detour add
step "fast-patient is refused" refuses 'node2: .* needs a second path .* both use eth0'
step "node2 has two paths" detour del
switch_to fast-patient 1000 20000 1500
step "timing names the link cut that passes" both timing_has '^  link cut  *16000 ms'
step "health is content" within 30 both health_has HEALTHY
step "node2 has only one path" detour add
step "its timing names the shorter cut" timing_has node2 '^  link cut  *2880 ms'
step "its health names the cause" within 30 health_has node2 '^problem: .* needs a second path'
step "node2 has two paths" detour del
step "transition-delay is set" has_delay

step "the links of node1 are pulled" cables down node1 0 1
sleep 12
step "the links are back" cables up node1 0 1
step "corosync has two links" within 30 links_are_up 2
step "both nodes have the vote" within 10 both votes
steady

step "node2 gets sbd with a short msgwait" feign_sbd node2
step "corosync.conf is reloaded" on node1 corosync-cfgtool -R
step "its qarbd leaves end_consensus off" within 15 logged node2 qarbd 'is 10 s: it must be above 26000 ms'
step "its health is not content" within 15 not health_has node2 HEALTHY
step "node2 has no sbd" forget_sbd node2

switch_to default 3000 3600 2250
step "the keys of fast-patient are gone" not names_consensus
step "the delay is removed" on node1 crm_attribute --name transition-delay --delete
step "qarbd was not restarted" test "$pids" = "$(main_pid node1 && main_pid node2)"
