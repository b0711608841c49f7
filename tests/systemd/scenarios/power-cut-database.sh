# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF, a standby that lagged waits for the primary after a power cut, and a last node that crashes serves again.

: "${lab:?}" "${shared:?}"
programs=(/usr/lib/postgresql/*/bin)
pg=${programs[-1]}
[[ -x $pg/initdb && -x /usr/lib/ocf/resource.d/heartbeat/pgsqlms ]] || skip "needs postgresql and resource-agents-paf"
spend_cluster

as_postgres() {
	on "$1" setpriv --reuid=postgres --regid=postgres --init-groups \
		env PATH="$pg:/usr/bin" PGDATA=/var/lib/postgresql/data sh -ec "cd /; $2"
}
sql() { on "$1" timeout 10 "$pg/psql" -X -U postgres -Atqc "$2"; }
is_primary() { [ "$(sql "$1" 'select pg_is_in_recovery()')" = f ]; }
has_rows() { [ "$(sql "$1" 'select count(*) from t')" = "$2" ]; }
replicates() {
	is_primary node1 && sql node1 'select state from pg_stat_replication' | grep streaming &&
		on node1 crm_attribute -N node2 -n master-pg -Gq | grep -x 1000 && on node1 crm_resource --wait --timeout=30s
}
health_has() { on "$1" qarbctl health | tr -s ' \n' ' ' | grep -e "$2"; }
nobody_fenced_itself() { ! grep -E '(node.) fences \1' "$shared/events"; }

# The addresses and the packet filter of a machine outlast its power.
cut_power() {
	power_off "$1" || return
	nsenter --net="$lab/$1/net" sh -c 'nft delete table inet lag; ip address del 10.77.0.100/24 dev eth0' 2>/dev/null || :
}

prepare_database() {
	on "$1" sh -ec "install -d -o postgres -g postgres /run/postgresql /var/lib/postgresql
		echo \"primary_conninfo = 'host=$(other "$1") application_name=$1 connect_timeout=2'\" >/var/lib/postgresql/node.conf"
}

make_database() {
	step "the nodes are prepared" both prepare_database
	step "node1 gets a database" as_postgres node1 "initdb --no-sync --auth=trust --wal-segsize=1
		printf '%s\n' \"listen_addresses = '*'\" 'shared_buffers = 8MB' 'wal_keep_size = 32MB' \"include '../node.conf'\" >>\$PGDATA/postgresql.conf
		printf 'host %s all 10.0.0.0/8 trust\n' all replication >>\$PGDATA/pg_hba.conf
		pg_ctl -w -l /dev/null start; psql -c 'create table t (n int)'"
	# shellcheck disable=SC2016 # for the shell of the node
	step "node2 gets a copy" as_postgres node2 'pg_basebackup --no-sync -c fast -h node1 -D $PGDATA
		touch $PGDATA/standby.signal; pg_ctl -w -l /dev/null start; pg_ctl -w stop'
	step "node1 stops its database" as_postgres node1 'pg_ctl -w stop'
	sed "s/192.0.2.100/10.77.0.100/; s|/usr/lib/postgresql/15/bin|$pg|" "$lab/trees/qarb/crm-snippets/templates/database.pcs" >"$shared/database.pcs"
	step "the template is loaded" on node1 sh -e /lab/database.pcs
}

standby_waits() {
	step "node2 boots, and its boot ends" power_on node2
	step "it gets quorum" within 120 quorate node2
	step "health names the primary" within 10 health_has node2 'Pacemaker waits until .* former primary.*: node1'
	step "and the way out" health_has node2 'qarbctl alone --others-are-off'
	step "so does the log" logged node2 qarb-wait 'qarbctl alone --others-are-off'
	step "Pacemaker does not start" throughout 5 stopped node2 pacemaker
}

power_fails_with_lag() {
	step "node2 replicates" within 180 replicates
	step "it begins to lag" on node2 nft \
		'add table inet lag; add chain inet lag in { type filter hook input priority 0; }; add rule inet lag in tcp sport 5432 drop'
	step "node1 commits a row" sql node1 'insert into t values (1)'
	step "both nodes lose power" both cut_power
	standby_waits
}

primary_returns() {
	step "node1 boots" power_on node1
	step "it is the primary again" within 180 is_primary node1
	step "no commit is lost" has_rows node1 "$1"
	step "no node has fenced itself" nobody_fenced_itself
}

last_node_crashes() {
	sleep 5 # until it has the long lease
	step "node2 loses power" cut_power node2
	step "it boots" power_on node2
	step "it is told to start: $*" on node2 "$@"
	step "health says what Pacemaker waits for" within 10 health_has node2 'Pacemaker starts when this node has quorum'
	step "node2 is the primary again" within 180 is_primary node2
	step "it has not fenced itself" nobody_fenced_itself
	step "it has not blamed the witness" not logged node2 qarbd 'no majority of arbiters'
}

step "cold_start is last" set_key cold_start last
step "the primary has a weight" set_key workload auto
step "the first election after a boot is short" on node1 crm_attribute --name dc-deadtime --update 8s
make_database

power_fails_with_lag
primary_returns 1

# The witness has forgotten the primary by now.
power_fails_with_lag
step "node2 loses power again" cut_power node2
standby_waits
step "a stop of the cluster ends the wait" on node2 sh -c 'pcs cluster stop --force && ! systemctl is-active qarb-wait'
step "and starts nothing" throughout 3 stopped node2 pacemaker corosync
step "a start by hand returns" on node2 timeout 40 pcs cluster start
step "and waits too" within 30 health_has node2 'former primary.*: node1'
step "the waiting process crashes while it blocks a start" on node2 sh -ec \
	'systemctl stop pacemaker; systemctl --no-block start pacemaker; sleep 4; systemctl kill --signal=KILL qarb-wait'
step "Pacemaker does not start" throughout 5 stopped node2 pacemaker
primary_returns 2

power_fails_with_lag
step "a dry run ends no wait" on node2 sh -c 'qarbctl alone --others-are-off --dry-run && sleep 2 && systemctl is-active qarb-wait'
step "the administrator gives node1 up" on node2 qarbctl alone --others-are-off --yes
step "node2 is promoted" within 120 is_primary node2

last_node_crashes true
step "cold_start is any, and the cluster does not start at boot" on node2 sh -ec \
	"sed -i 's/cold_start: last/cold_start: any/' ${conf:?}; pcs cluster disable; systemctl disable corosync-qdevice"
last_node_crashes timeout 40 pcs cluster start
