# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The service is restarted, and then its node loses power: the other node has both outages in its history, and counts the second one. Its bridge ends cleanly"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

has_outages() { lab_in node2 "$LAB_QARBCTL" history --config=/etc/corosync/corosync.conf | grep -q "^total: $1 outage"; }

scenario()
{
	local seconds='[0-9.]+ s' line=$'[^\n]*'
	scene_both_vote
	scene_bridges
	lab_demand 20 reported "node2 records" has_outages 0
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service stop:node1 start:node1 start:node2
	lab_in node1 crm_resource --resource service --restart >/dev/null || lab_fail "the service was not restarted"
	lab_demand 20 reported "node2 has recorded the restart" has_outages 1
	lab_power_off node1
	lab_require 60 "node2 serves" lab_service_runs node2
	lab_demand 20 reported "node2 has recorded the failover" has_outages 2
	lab_answers node2 0 "1 $line node1 $line service +$line$seconds.2 $line node1 $line\(planned\) +service +$line$seconds" \
		"$LAB_QARBCTL" history --config=/etc/corosync/corosync.conf
	lab_answers node2 0 "$seconds +at most, Corosync waits for node1" "$LAB_QARBCTL" timeline --config=/etc/corosync/corosync.conf
	lab_answers node2 0 'class="planned". 0.qarb_outages_total[^}]*class="failure". 1' "$LAB_QARBCTL" status --quick --output-as=prometheus
	lab_bridge_stop node2
	lab_in node2 timeout --preserve-status 4 "$LAB_FENCE_BRIDGE" -f 2>/dev/null || lab_blame reported "the bridge ends with status $?"
}
