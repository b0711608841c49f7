# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="PostgreSQL's replication stalls before a failback: PAF refuses the switchover and no commit is lost, also if the command is repeated"
SCENARIO_SECONDS=600
LAB_DEVICE=qarb

# shellcheck source=../failback/scenes.sh
. "$LAB_TOP/tests/cts/failback/scenes.sh"

scenario_prepare() { lab_pg_find; }

# As in databases.md, each node replicates from the address, and not from itself.
scenario_boot()
{
	lab_pg_create node1 node2
	lab_pg_follow node1 "$LAB_PG_ADDRESS"
	lab_pg_follow node2 "$LAB_PG_ADDRESS"
}

is_demoting() { [[ $(lab_crm node1) == *Demoting* ]]; }
refusals() { grep -c "Did not receive the shutdown checkpoint" "$LAB_DIR/node2/log/syslog" || :; }
has_full_score() { [[ $(lab_in node1 crm_attribute --node node2 --name master-pg --query --quiet 2>&1) == 1000 ]]; }

# The standby no longer hears the primary's PostgreSQL. So the demotion waits a minute for it.
switchover_stalls()
{
	lab_require 120 "node2 replicates" lab_pg_streams node1
	lab_require 90 "node2 may be promoted" has_full_score
	lab_in node1 crm_resource --wait --timeout=60s
	refused=$(refusals)
	lab_in node2 nft 'add table inet stall; add chain inet stall in { type filter hook input priority 0; }
		add rule inet stall in tcp sport 5432 drop'
	lab_require 20 "the primary goes on alone" lab_pg_commits_exceed "$(($(lab_pg_commits) + 3))"
	failback_begins pg-clone --to node2
	lab_demand 60 failback "the demotion begins" is_demoting
}

switchover_is_refused()
{
	failback_ends 200 1 "Switchover has been canceled.*crm_resource --cleanup.*has failed: pg-clone is promoted on node1"
	(($(refusals) > refused)) || lab_blame failback "PAF has not checked the switchover"
	scene_pg_nothing_lost
	[[ $(lab_pg_primary) == node1 ]] || lab_blame failback "the client commits on $(lab_pg_primary)"
}

# What databases.md says. The line of a command that was cut short comes before the cleanup.
administrator_repairs()
{
	lab_in node2 nft delete table inet stall
	lab_require 120 "node2 replicates again" lab_pg_streams node1
	lab_in node1 env "PATH=${LAB_QARBCTL%/*}:$PATH" sh -c "$(grep -e '^  qarb-crm failback' "$FAILBACK_OUT" || :)"
	failback_left_nothing
	lab_in node1 crm_resource --cleanup >/dev/null
}

scenario()
{
	local refused
	scene_both_vote
	lab_pg_configure
	lab_pg_client_start
	lab_require 90 "the client commits" lab_pg_commits_exceed 5

	switchover_stalls
	switchover_is_refused
	administrator_repairs

	switchover_stalls
	lab_signal node1 HUP qarb-crm
	failback_ends 30 1 "Pacemaker goes on"
	failback_begins pg-clone --to node2
	switchover_is_refused
	failback_has_said "only waits" || lab_blame failback "the repeat has begun a move of its own"
	administrator_repairs

	lab_require 90 "node2 may be promoted" has_full_score
	lab_in node1 crm_resource --wait --timeout=60s
	failback_begins pg-clone --to node2
	failback_ends 90 0 "pg-clone runs on node2; "
	scene_pg_nothing_lost
}
