# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Failback moves PostgreSQL's primary there and back, once with a stickiness of INFINITY, and no acknowledged commit is lost"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb

scenario_prepare() { lab_pg_find; }
scenario_boot() { lab_pg_create node2 node1; }

moves_to()
{
	lab_require 90 "$1 may be promoted" lab_pg_promotable "$1"
	lab_in node1 crm_resource --wait --timeout=60s
	lab_answers node1 0 "pg-clone runs on $1; " env "PATH=${LAB_QARBCTL%/*}:$PATH" qarb-crm failback pg-clone --to "$1"
	grep -q "Switchover in progress" "$LAB_DIR/$1/log/syslog" || lab_blame failback "PAF has not checked the switchover to $1"
	scene_pg_nothing_lost
	[[ $(lab_pg_primary) == "$1" ]] || lab_blame failback "the client commits on $(lab_pg_primary), not on $1"
	lab_demand 60 failback "the old primary follows $1" lab_pg_streams "$1"
}

scenario()
{
	scene_both_vote
	lab_pg_configure
	lab_pg_client_start
	lab_require 90 "the client commits" lab_pg_commits_exceed 5
	moves_to node1
	lab_in node1 crm_resource --resource vip --meta --set-parameter resource-stickiness --parameter-value INFINITY
	moves_to node2
}
