# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Patch days by procedures.md, with no pause: PostgreSQL loses no commit, and a broken standby ends the day before the primary is touched"
SCENARIO_SECONDS=2400
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_QARB=workload:auto
LAB_DAYS=2
LAB_BAD_DAYS=even # or: all

scenario_prepare() { lab_pg_find; }
scenario_boot() { lab_pg_create node1 node2; }

other_than() { if [[ $1 == node1 ]]; then echo node2; else echo node1; fi; }
typed()
{
	echo "$1# ${*:2}" >>"$LAB_DIR/log/typed"
	lab_in "$1" env "PATH=${LAB_QARBCTL%/*}:$PATH" "${@:2}" >>"$LAB_DIR/log/typed" 2>&1
}
settings() { lab_in "$1" sed -i "$2" /var/lib/postgresql/node.conf; }

# Each of these breaks the returning standby $1, or repairs it with "undo".
firewall()
{
	[[ -z ${2:-} ]] || { lab_in "$1" nft delete table inet patched; return; }
	lab_in "$1" nft 'add table inet patched; add chain inet patched in { type filter hook input priority 0; }
		add rule inet patched in tcp sport 5432 drop'
}
wrong_user() { if [[ -z ${2:-} ]]; then settings "$1" 's/host=/user=nobody &/'; else settings "$1" 's/user=nobody //'; fi; }
wrong_port() { if [[ -z ${2:-} ]]; then settings "$1" 's/host=/port=5999 &/'; else settings "$1" 's/port=5999 //'; fi; }
missing_slot() { if [[ -z ${2:-} ]]; then settings "$1" "\$a primary_slot_name = 'gone'"; else settings "$1" '/slot_name/d'; fi; }
missing_library() { if [[ -z ${2:-} ]]; then settings "$1" "\$a shared_preload_libraries = 'gone'"; else settings "$1" '/preload/d'; fi; }
breakages=(firewall wrong_user missing_library missing_slot wrong_port)

# The steps of the page for one node: patch NODE [BREAKAGE]
patch()
{
	local other
	other=$(other_than "$1")
	typed "$1" qarb-crm drain "$1" || return
	# The node leaves with the score of a good standby.
	lab_cluster_stop "$1"
	lab_bridge_stop "$1"
	[[ -z ${2:-} ]] || "$2" "$1" || lab_fail "$2 cannot be played"
	lab_cluster_start "$1"
	typed "$other" crm_standby --node "$1" --delete
	typed "$other" qarbctl health --wait="$wait_s"
}

touches() { lab_in "$1" cat /var/lib/postgresql/data/postmaster.pid | head -n 3; }

good_day()
{
	local wait_s=120
	patch "$standby" || lab_blame reported "day $day: the page stops at $standby"
	patch "$primary" || lab_blame reported "day $day: the page stops at $primary"
	scene_pg_nothing_lost
	[[ $(lab_pg_primary) == "$standby" ]] || lab_blame failback "day $day: $standby has not taken over"
}

bad_day()
{
	local wait_s=45 before breakage=${breakages[bad_days % ${#breakages[@]}]}
	bad_days=$((bad_days + 1))
	before=$(touches "$primary")
	! patch "$standby" "$breakage" || lab_blame reported "day $day: health lets the primary follow despite $breakage"
	! typed "$primary" qarb-crm drain "$primary" || lab_blame failback "day $day: drain goes on despite $breakage"
	! lab_pg_streams "$primary" || lab_fail "$standby replicates despite $breakage"
	[[ $(touches "$primary") == "$before" ]] || lab_blame failback "day $day: the primary was restarted"
	scene_pg_nothing_lost
	echo "  day $day, $breakage: $(grep '^problem:' "$LAB_DIR/log/typed" | tail -n 1)" >>"$LAB_DIR/timeline"
	"$breakage" "$standby" undo
	lab_pg_query "$standby" 'select pg_reload_conf()' >/dev/null || :
	typed "$primary" crm_resource --cleanup
}

scenario()
{
	local day primary standby bad_days=0
	scene_both_vote
	lab_pg_configure
	# These shorten each day.
	lab_in node1 cibadmin --modify --xml-text '<op id="pg-monitor-15s" interval="7s"/>'
	lab_in node1 cibadmin --modify --xml-text '<op id="pg-monitor-16s" interval="8s"/>'
	lab_pg_client_start
	lab_require 90 "the client commits" lab_pg_commits_exceed 5
	for ((day = 1; day <= LAB_DAYS; day++)); do
		primary=$(lab_pg_primary) standby=$(other_than "$primary")
		typed "$primary" qarbctl health --wait=120 || lab_blame reported "day $day does not begin HEALTHY"
		if [[ $LAB_BAD_DAYS == even ]] && ((day % 2 == 1)); then good_day; else bad_day; fi
	done
}

# Other scenarios judge the vote.
scenario_audit() { :; }
