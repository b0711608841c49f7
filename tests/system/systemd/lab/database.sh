# SPDX-License-Identifier: GPL-2.0-or-later
#
# PostgreSQL under PAF on a pair, as databases.md sets it up, and power cuts of its primary. It needs `own-cluster`.
# Each round adds a line to the file `rounds` among the logs: its number, the gap between two commits of a client, and
# the time away that `qarbctl history` gives, in seconds.

: "${lab:?}" "${here:?}" "${run:?}" "${logs:?}" "${name:?}"
. "$here/lab/nodes.sh"

address=10.77.0.50
programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
[[ -x $programs/initdb && -x /usr/lib/ocf/resource.d/heartbeat/pgsqlms ]] ||
	skip "PostgreSQL or PAF is not installed: run tests/tools/deps/deps.sh database"

# ---- Two clusters of one run prepare their rounds together, but each fails over alone.

exec {turn}>>"$run/database.lock"
work_beside_others() { flock --shared "$turn"; }
work_alone() { flock --exclusive "$turn"; }
# A cluster that waits for its failover goes first.
let_others_go() { flock --unlock "$turn" && sleep 0.2; }

# ---- PostgreSQL

# as_postgres NODE COMMAND
as_postgres() { on "$1" lab-postgres run "$2"; }
write_own_settings() { on "$1" lab-postgres configure "host=$address"; }
create_primary() { on "$1" lab-postgres create && as_postgres "$1" 'pg_ctl -w -l /dev/null start'; }
copy_to_standby() { on "$1" lab-postgres copy "$(other "$1")"; }
streams() { as_postgres "$1" "psql -Atc 'select state from pg_stat_replication'" | grep -x streaming; }

# ---- the cluster

add_fencing() {
	on node1 cibadmin --create --scope resources --xml-text '<primitive id="fence" class="stonith" type="fence_lab">
		<instance_attributes id="fence-options">
			<nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2"/>
			<nvpair id="fence-wait" name="power_wait" value="0.3"/>
		</instance_attributes></primitive>' &&
		# All machines see the load of one kernel, and Pacemaker would slow down because of it.
		on node1 crm_attribute --name load-threshold --update 5000%
}

load_template() {
	sed -e "s,192\.0\.2\.100,$address," -e "s,/usr/lib/postgresql/15/bin,$programs," \
		"$lab/trees/qarb/crm-snippets/templates/database.xml" | on node1 cibadmin --modify --allow-create --xml-pipe
}

is_primary() { on "$1" crm_resource --locate --resource pg-clone | grep -E "$1 (Promoted|Master)"; }
is_ready() { streams "$1" && on "$1" qarbctl health --check && on "$1" crm_resource --wait --timeout=30s; }

# all_stream PRIMARY: every other node replicates.
# shellcheck disable=SC2154 # nodes.sh sets the array
all_stream() { [ "$(streams "$1" | wc -l)" = $((${#nodes[@]} - 1)) ]; }

# prepare_copies STANDBY...: node1 gets a database, and these nodes a copy. All are stopped afterwards.
prepare_copies() {
	step "each node has its settings for PostgreSQL" all write_own_settings
	step "node1 gets a database" create_primary node1
	step "it gets the address by hand" on node1 ip addr add "$address/24" dev eth0
	step "each standby gets a copy" each "$@" -- copy_to_standby
	step "each standby replicates" within 30 all_stream node1
	step "the primary stops" as_postgres node1 'pg_ctl -w stop'
	step "each standby stops" each "$@" -- as_postgres 'pg_ctl -w stop'
	step "the address is removed" on node1 ip addr del "$address/24" dev eth0
}

# make_database [ARBITER]: qarb keeps the qnetd, or takes that arbiter.
make_database() {
	work_beside_others
	make_qdevice_nodes 2 ffsplit
	step "the first election will be short" both shorten_first_election
	step "Pacemaker starts" both on systemctl start pacemaker
	prepare_copies node2
	step "both nodes have joined" within 120 nodes_are_online
	step "dc-deadtime has its default again" within 120 on node1 crm_attribute --name dc-deadtime --delete
	step "the cluster gets a fence device that needs 0.3 s" add_fencing
	step "it gets the template" load_template
	step "node1 is promoted" within 120 is_primary node1
	step "qarb becomes the quorum device" change setup "$@"
	step "the cluster tolerates one second" change timing --apply --tolerate=1
	step "the cluster does not start at boot" both on systemctl disable corosync corosync-qdevice pacemaker
	step "the client gets an address" ip addr add 10.77.0.250/24 dev switch0
}

# ---- the rounds

rests() { on "$1" qarbctl status --quick | grep '^rest: resting'; }

# cut_power PRIMARY: the client writes the new primary and its gap into a file.
cut_power() {
	local client
	rm -f "$lab/commits"
	PYTHONDONTWRITEBYTECODE=1 PYTHONPATH=$here/../../cts/outcomes "$here/lab/committer" "$lab/commits" >"$lab/gap" &
	client=$!
	# The cut must not always meet the token and the heartbeats at the same point.
	within 30 test -e "$lab/commits" && sleep "0.$((RANDOM % 10))" && power_off "$1" && wait "$client"
}

# ask_history NODE LOST: the time away of the latest incident goes into a file.
ask_history() {
	told on "$1" qarbctl history | grep -E '^ *[0-9]' | sed -n 1p |
		sed -n "s/.* $2 .* \([0-9.]*\) s$/\1/p" >"$lab/away"
}

has_lost_its_score() { [ "$(on "$(other "$1")" crm_attribute --node "$1" --name master-pg --query --quiet)" -le -1000 ]; }

has_saved_version() {
	local live
	live=$(on "$1" cibadmin --query | grep -o -m 1 'admin_epoch="[1-9][0-9]*"') && on "$1" grep "$live" /var/lib/pacemaker/cib/cib.xml
}

make_standby() {
	step "the score of $1 is lowered" within 30 has_lost_its_score "$1"
	step "the higher version of the CIB is on the disk" within 10 has_saved_version "$(other "$1")"
	step "$1 gets a new copy" within 30 copy_to_standby "$1"
	step "it replicates" within 30 streams "$(other "$1")"
	step "its cluster starts" on "$1" systemctl start corosync corosync-qdevice pacemaker
}

rejoin() {
	# The addresses of a test machine outlast its power.
	step "$1 has forgotten the address" nsenter --net="$lab/$1/net" ip address del "$address/24" dev eth0
	step "$1 boots" power_on "$1"
	make_standby "$1"
}

# fail_over ROUND PRIMARY COMMAND...: the command says whether the primary is as the round needs it.
fail_over() {
	local standby gap away
	standby=$(other "$2")
	step "the pair is ready for round $1" within 120 is_ready "$2"
	forget_events
	let_others_go
	step "$2: ${*:3}" within 70 "${@:3}" "$2"
	work_alone
	step "that still holds" within 70 "${@:3}" "$2"
	began=$EPOCHSECONDS
	step "$2 loses power, and the client commits again" cut_power "$2"
	let_others_go
	work_beside_others
	step "$standby has taken the commit" grep "^$standby " "$lab/gap"
	step "only $2 was fenced" happened "$2 goes down" "$standby fences $2"
	step "Pacemaker has finished" on "$standby" crm_resource --wait --timeout=60s
	ask_history "$standby" "$2"
	on "$standby" journalctl -o short-precise --since "@$began" >"$logs/$name/round-$1.log"
	read -r _ gap <"$lab/gap"
	read -r away <"$lab/away"
	echo "$1 $gap ${away:--}" >>"$logs/$name/rounds"
	echo "# $name, round $1: the client waited $gap s; history says ${away:--} s" >&3
}

history_agrees() { awk '$3 == "-" || $2 - $3 > 1 || $3 - $2 > 1 { print; wrong = 1 } END { exit wrong }' "$logs/$name/rounds"; }

# play_rounds COMMAND...: ROUNDS failovers, by default one in each direction.
play_rounds() {
	local round primary=node1
	for ((round = 1; round <= ${ROUNDS:-2}; round++)); do
		((round == 1)) || rejoin "$(other "$primary")"
		fail_over "$round" "$primary" "$@"
		primary=$(other "$primary")
	done
	step "history was always within a second of the client" history_agrees
}
