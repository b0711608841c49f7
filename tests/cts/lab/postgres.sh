# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# PostgreSQL with asynchronous streaming replication on node1 and node2, under PAF and the template "database",
# and a client that records each acknowledged commit. The packages are the group "database" of
# tests/tools/deps/packages.

LAB_PG_ADDRESS=10.77.0.50

# Find the programs of the newest PostgreSQL. Call this in scenario_prepare.
lab_pg_find()
{
	LAB_PG_BIN=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
	[[ -x $LAB_PG_BIN/initdb && -x /usr/lib/ocf/resource.d/heartbeat/pgsqlms ]] ||
		lab_fail "PostgreSQL or PAF is not installed: run tests/tools/deps/deps.sh database"
}

# lab_pg NODE ARGUMENT...: see lab-postgres.
lab_pg()
{
	lab_in "$1" "$LAB_HOME/lab-postgres" "${@:2}" >>"$LAB_DIR/log/postgres.log" 2>&1 ||
		lab_fail "PostgreSQL on $1: $(tail -n 1 "$LAB_DIR/log/postgres.log")"
}

# lab_pg_query NODE SQL
lab_pg_query() { lab_in "$1" "$LAB_PG_BIN/psql" -X -U postgres -h /run/postgresql -Atc "$2" 2>/dev/null; }

lab_pg_streams() { [[ $(lab_pg_query "$1" 'select state from pg_stat_replication') == streaming ]]; }

# A node replicates from this address when it is a standby: lab_pg_follow NODE ADDRESS
lab_pg_follow() { lab_pg "$1" configure "host=$2 connect_timeout=2" 'shared_buffers = 8MB'; }

# Make a database with a standby, and stop both. PAF promotes the one that was primary:
# lab_pg_create PRIMARY STANDBY
lab_pg_create()
{
	local primary=$1 standby=$2
	lab_pg_follow "$primary" "$(lab_addr "$standby")"
	lab_pg_follow "$standby" "$(lab_addr "$primary")"
	lab_pg "$primary" create
	lab_pg "$primary" run 'pg_ctl -w -l /dev/null start'
	lab_pg "$standby" copy "$(lab_addr "$primary")"
	lab_require 30 "$standby replicates" lab_pg_streams "$primary"
	lab_pg "$primary" run 'pg_ctl -w stop'
	lab_pg "$standby" run 'pg_ctl -w stop'
}

# Give the database to Pacemaker: the template with this cluster's address, programs and stonith-action.
lab_pg_configure()
{
	sed -e "s,192\.0\.2\.100,$LAB_PG_ADDRESS," -e "s,/usr/lib/postgresql/15/bin,$LAB_PG_BIN," -e '/"stonith-action"/d' \
		"$LAB_TOP/crm-snippets/templates/database.xml" >"$LAB_DIR/database.xml"
	lab_in node1 cibadmin --modify --allow-create --xml-file /run/lab/database.xml ||
		lab_fail "the CIB does not take the template"
}

# Does PAF allow the promotion of this node?
lab_pg_promotable()
{
	local score
	score=$(lab_in "$1" crm_attribute --node "$1" --name master-pg --query --quiet 2>/dev/null) &&
		((score > 0))
}

# A machine of the network commits numbered rows through the address. LAB_DIR/commits gets a line "ROW|NODE" for
# each commit that was acknowledged.
lab_pg_client_start()
{
	lab_switch sh -e -c 'ip link set br0 address 02:00:00:00:77:fa; ip addr add 10.77.0.250/24 dev br0'
	: >"$LAB_DIR/commits"
	# shellcheck disable=SC2016
	lab_spawn client.log nsenter -t "$(<"$LAB_DIR/state/switch")" -n -- bash -c '
		for ((n = 1; n <= 10000; n++)); do
			[[ -e $3/owner && ! -e $3/closing ]] || exit 0
			row=$(timeout 2 "$1" -X -q -At -U postgres -h "$2" \
				-c "insert into t values ($n) returning n, current_setting(\$\$cluster_name\$\$)") &&
				echo "$row" >>"$3/commits"
			sleep 0.1
		done' client "$LAB_PG_BIN/psql" "$LAB_PG_ADDRESS" "$LAB_DIR"
}

lab_pg_commits() { wc -l <"$LAB_DIR/commits"; }
lab_pg_commits_exceed() { (($(lab_pg_commits) > $1)); }

# The node that acknowledged the last commit.
lab_pg_primary() { tail -n 1 "$LAB_DIR/commits" | cut -d '|' -f 2; }

# The database takes commits, and has every row that it has ever acknowledged.
scene_pg_nothing_lost()
{
	local lost all
	lab_demand 90 commits "the client commits again" lab_pg_commits_exceed "$(($(lab_pg_commits) + 5))"
	cut -d '|' -f 1 "$LAB_DIR/commits" | sort >"$LAB_DIR/rows.acknowledged"
	lab_pg_query "$(lab_pg_primary)" 'select n from t' | sort >"$LAB_DIR/rows.kept"
	all=$(wc -l <"$LAB_DIR/rows.acknowledged")
	lost=$(comm -23 "$LAB_DIR/rows.acknowledged" "$LAB_DIR/rows.kept" | wc -l)
	((lost == 0)) || lab_blame commits "$lost of $all acknowledged commits are lost"
	echo "  all $all acknowledged commits are on $(lab_pg_primary)" >>"$LAB_DIR/timeline"
}
