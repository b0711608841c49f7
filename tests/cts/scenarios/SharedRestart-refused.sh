# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="One of two survivors restarts qarbd after qarbd has refused a reload, and after corosync has: it goes on with its last configuration"
LAB_DEVICE=qarb
LAB_NODES=3

has_resumed() { (($(scene_log_lines node2 "goes on with the configuration") == $1)); }

# restart_after EDIT COUNT
restart_after()
{
	lab_in node2 sed -i "$1" /etc/corosync/corosync.conf
	lab_in node2 corosync-cfgtool -R >/dev/null 2>&1 || :
	sleep 2
	lab_demand 20 grace "node2 has a grace" scene_has_grace node2
	sleep 1
	lab_announce_restart node2
	scene_restart node2 TERM 0
	lab_demand 10 voting "node2 has its last configuration" has_resumed "$2"
	sleep 12
	lab_status node2 | jq -e '.attention | any(.id == "configuration-refused")' >/dev/null ||
		lab_blame refused "status does not show the refusal"
}

scenario()
{
	lab_expect steady node1 node2
	scene_two_of_three
	restart_after 's/dead_ms:/dead_msec:/' 1
	restart_after 's/^    version: 2$/&\n    merge: 1/' 2
	scene_logged node2 "corosync refused to reload" || lab_fail "corosync took a reload that it was to refuse"
	lab_reload "good again"
	lab_demand 10 refused "node2 takes a correct file" scene_logged node2 "corosync has reloaded"
	lab_expect voting node1 node2
}
