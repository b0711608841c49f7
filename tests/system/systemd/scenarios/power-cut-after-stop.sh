# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF, a primary or a preferred standby that was stopped before a power cut is not promoted when both nodes boot.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

node_stops() {
	step "the cluster stops on $gone" on "$gone" pcs cluster stop --force
	step "$stays is the primary" within 60 is_writable "$stays"
	step "the score of $gone is lowered" within 30 has_low_score "$stays"
}

# power_fails ROWS
power_fails() {
	step "$stays commits a row" sql "$stays" 'insert into t default values'
	step "both nodes lose power" both lose_power
	step "both boot" both power_on
	step "$stays is the primary again" within 180 is_writable "$stays"
	step "no commit is lost" has_rows "$stays" "$1"
}

make_database
start_at_boot
step "node2 replicates" within 120 is_ready node1

# A DC stays until its successor's first monitor, which lowers its score. Any other node has left by then.
stays=$(on node1 crmadmin --dc_lookup --quiet | grep -o 'node[12]')
gone=$(other "$stays")
step "the primary is not the DC" on node1 qarb-crm failback pg-clone --to "$gone"
step "$stays replicates" within 120 is_ready "$gone"
node_stops
power_fails 1

step "$gone may be promoted again" within 120 has_saved_score "$stays" 1000
node_stops
step "$gone is preferred" on "$stays" pcs constraint location pg-clone rule role=Promoted score=50 '#uname' eq "$gone"
step "that is on the disk" within 10 on "$stays" grep '#uname' /var/lib/pacemaker/cib/cib.xml
power_fails 2
