# SPDX-License-Identifier: GPL-2.0-or-later
#
# Both nodes of the pair of database.sh lose power, while node2 lags behind the primary node1.

: "${lab:?}" "${shared:?}"
. "${here:?}/lab/database.sh"

sql() { as_postgres "$1" "psql -Atqc '$2'"; }
# Pacemaker lists a primary that has crashed as promoted, so this asks the database. That is also writable for a moment
# while PAF recovers it, but the address starts only after the promotion.
is_writable() { on "$1" ip address show dev eth0 | grep -F "${address:?}/" && [ "$(sql "$1" 'select pg_is_in_recovery()')" = f ]; }
has_rows() { [ "$(sql "$1" 'select count(*) from t')" = "$2" ]; }
has_saved_score() { on "$1" grep "name=\"master-pg\" value=\"$2\"" /var/lib/pacemaker/cib/cib.xml; }
# PAF gives -1000 if its monitor comes before the node has left.
has_low_score() { has_saved_score "$1" 1 || has_saved_score "$1" -1000; }
health_has() { on "$1" qarbctl health | tr -s ' \n' ' ' | grep -e "$2"; }
nobody_fenced_itself() { ! grep -E '(node.) fences \1' "$shared/events"; }
# A boot does not end while Pacemaker is held.
switch_on() { rm -f "$shared/$1.off" && within 90 on "$1" systemctl -q is-active basic.target 2>/dev/null; }
is_held() { on "$1" sh -c 'test -e /run/qarb-wait/reason && ! pidof pacemakerd && ! systemctl is-active follower'; }
stays_held() { within 30 is_held "$1" && throughout 5 is_held "$1"; }
has_mark() { on "$1" test -e /var/lib/qarb/old-data; }
waits_for() { health_has "$1" "cold_start waits for $2"; }

lag() {
	on "$1" nft 'add table inet lag; add chain inet lag in { type filter hook input priority 0; }; add rule inet lag in tcp sport 5432 drop'
}

# The addresses and the packet filter of a machine outlast its power.
lose_power() {
	power_off "$1" || return
	nsenter --net="$lab/$1/net" sh -c "nft delete table inet lag; ip address del ${address:?}/24 dev eth0" 2>/dev/null || :
}

add_follower() {
	on "$1" sh -ec '
		printf "%s\n" [Unit] After=pacemaker.service [Service] "ExecStart=/bin/sleep infinity" \
			[Install] WantedBy=multi-user.target >/etc/systemd/system/follower.service
		systemctl enable follower'
}

start_at_boot() {
	step "a unit follows Pacemaker at boot" both add_follower
	step "the cluster starts at boot" both on systemctl enable corosync corosync-qdevice pacemaker
	step "the first election after a boot is short" on node1 crm_attribute --name dc-deadtime --update 8s
}

standby_waits() {
	step "node2 boots" switch_on node2
	step "health names the primary" within 120 waits_for node2 node1
	step "and the way out" health_has node2 'qarbctl alone --others-are-off'
	step "so does the log" within 10 logged node2 pacemaker 'qarbctl alone --others-are-off'
	step "Pacemaker and its follower do not start" stays_held node2
	step "no default timeout ends the hold" on node2 sh -c 'systemctl show pacemaker | grep -x TimeoutStartUSec=infinity'
	step "qarb cannot be removed meanwhile" on node2 sh -c "qarbctl remove --yes 2>&1 | grep 'would serve without qarb'"
}

power_fails_with_lag() {
	step "node2 replicates" within 120 is_ready node1
	step "it may be promoted" within 30 has_saved_score node2 1000
	step "it begins to lag" lag node2
	step "node1 commits a row" sql node1 'insert into t default values'
	step "both nodes lose power" both lose_power
	standby_waits
}

# primary_is_late ROWS: its Pacemaker waits for the time, as with chrony-wait.service, and starts long after its Corosync.
primary_is_late() {
	step "node1 will wait for the time" on node1 sh -ec '
		printf "%s\n" [Unit] Before=time-sync.target Wants=time-sync.target [Service] Type=oneshot \
			"ExecStart=/bin/sleep 30" [Install] WantedBy=multi-user.target >/etc/systemd/system/time-wait.service
		systemctl enable time-wait'
	power_fails_with_lag
	rm -f "$shared/node1.off"
	step "node2 waits for its Pacemaker" within 60 health_has node2 'for its start on the other members'
	primary_returns "$1"
	step "node1 no longer waits for the time" on node1 systemctl disable time-wait
}

# primary_returns ROWS
primary_returns() {
	step "node1 boots" power_on node1
	step "it is the primary again" within 180 is_writable node1
	step "no commit is lost" has_rows node1 "$1"
	step "no node has fenced itself" nobody_fenced_itself
}
