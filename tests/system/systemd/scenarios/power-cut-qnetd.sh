# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF and a qnetd, a node that may have older data waits for the other one after a power cut or a stop, and a last node waits for nobody.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

has_record() { on "$1" test -e /var/lib/qarb/last-node; }

# fails_over PRIMARY ROWS [COMMAND...]: afterwards the new primary loses power too, and the former one boots first.
# The command runs before the new primary boots.
fails_over() {
	local standby
	standby=$(other "$1")
	step "$standby replicates" within 120 is_ready "$1"
	step "$1 dies" lose_power "$1"
	step "$standby is promoted" within 120 is_writable "$standby"
	step "it commits a row" sql "$standby" 'insert into t default values'
	step "it knows that it is the last node" within 30 has_record "$standby"
	step "Pacemaker has finished" on "$standby" crm_resource --wait --timeout=60s
	sleep 5
	step "it loses power" lose_power "$standby"
	step "$1 boots" switch_on "$1"
	step "it waits for $standby" within 120 waits_for "$1" "$standby"
	step "Pacemaker does not start" stays_held "$1"
	(($# == 2)) || step "${*:3}" "${@:3}"
	step "$standby boots" power_on "$standby"
	step "it is the primary again" within 150 is_writable "$standby"
	step "no commit is lost" has_rows "$standby" "$2"
	step "no node has fenced itself" nobody_fenced_itself
}

# stop_one_by_one ROWS COMMAND...: the command stops the standby, which then starts first. No machine reboots.
stop_one_by_one() {
	step "node2 replicates" within 120 is_ready node1
	step "it may be promoted" within 30 has_saved_score node2 1000
	step "its cluster stops: ${*:2}" on node2 "${@:2}"
	step "node1 commits a row" sql node1 'insert into t default values'
	step "its cluster stops too" on node1 pcs cluster stop --force
	step "the cluster starts on node2" on node2 pcs cluster start
	step "it waits for node1" within 120 waits_for node2 node1
	step "Pacemaker does not start" throughout 5 not on node2 pidof pacemakerd
	step "the cluster starts on node1" on node1 pcs cluster start
	step "it is the primary again" within 180 is_writable node1
	step "no commit is lost" has_rows node1 "$1"
}

make_database
start_at_boot
stop_one_by_one 1 pcs cluster stop --force
stop_one_by_one 2 sh -ec 'systemctl stop corosync-qdevice; systemctl stop pacemaker corosync'
for rows in 3 4; do
	power_fails_with_lag
	primary_returns $rows
done
primary_is_late 5

# Its qarbd has never heard the node that it gives up.
step "node2 replicates" within 120 is_ready node1
step "both nodes lose power" both lose_power
step "node1 boots" switch_on node1
step "it waits for node2" within 120 waits_for node1 node2
step "the administrator gives node2 up" on node1 qarbctl alone --others-are-off --yes
step "node1 is promoted" within 120 is_writable node1
step "it knows that it is the last node" within 30 has_record node1
step "node2 boots" power_on node2
step "it replicates" within 120 is_ready node1
step "it may be promoted" within 30 has_saved_score node2 1000
step "Pacemaker has finished" on node1 crm_resource --wait --timeout=60s

# Both start Pacemaker together.
step "a constraint prefers node1" on node1 qarb-crm generate --resource pg-clone --policy follow-tie-breaker --apply
fails_over node1 6 on node1 systemctl disable corosync corosync-qdevice pacemaker
step "the unprepared node1 is fenced" within 120 is_down node1
step "it stays off" throughout 5 is_down node1
step "it boots" power_on node1
make_standby node1
step "its cluster starts at boot again" on node1 systemctl enable corosync corosync-qdevice pacemaker
# The last node starts alone.
fails_over node2 7 on node2 pcs cluster stop --force
