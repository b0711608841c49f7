# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF and a qnetd, a standby that lagged waits for the primary after a power cut, and a last node waits for nobody.
# Needs: own-cluster

: "${lab:?}"
. "${here:?}/lab/database.sh"

sql() { as_postgres "$1" "psql -Atqc '$2'"; }
has_rows() { [ "$(sql "$1" 'select count(*) from t')" = "$2" ]; }
has_score() { on "$1" grep "name=\"master-pg\" value=\"$2\"" /var/lib/pacemaker/cib/cib.xml; }
both_have_top_score() { [ "$(has_score "$1" 1001 | wc -l)" = 2 ]; }
awaits_node1() { on node2 qarbctl health | tr -s ' \n' ' ' | grep 'Pacemaker waits until .* former primary.*: node1'; }

# The addresses and the packet filter of a machine outlast its power.
lose_power() {
	power_off "$1" || return
	nsenter --net="$lab/$1/net" sh -c "nft delete table inet lag; ip address del ${address:?}/24 dev eth0" 2>/dev/null || :
}

power_fails_with_lag() {
	step "node2 replicates" within 120 is_ready node1
	step "it may be promoted" within 30 has_score node2 1000
	step "it begins to lag" on node2 nft \
		'add table inet lag; add chain inet lag in { type filter hook input priority 0; }; add rule inet lag in tcp sport 5432 drop'
	step "node1 commits a row" sql node1 'insert into t default values'
	step "both nodes lose power" both lose_power
	step "node2 boots" power_on node2
	step "it gets quorum" within 120 quorate node2
	step "health names the primary" within 10 awaits_node1
	step "Pacemaker does not start" throughout 5 stopped node2 pacemaker
	step "node1 boots" power_on node1
	step "it is the primary again" within 180 is_primary node1
	step "no commit is lost" has_rows node1 "$1"
}

make_database
step "the cluster starts at boot" both on systemctl enable corosync corosync-qdevice pacemaker
step "the first election after a boot is short" on node1 crm_attribute --name dc-deadtime --update 8s
power_fails_with_lag 1
power_fails_with_lag 2

step "node2 replicates" within 120 is_ready node1
step "node1 dies" lose_power node1
step "node2 is promoted" within 120 is_primary node2
step "the dead primary keeps its score" within 30 both_have_top_score node2
step "node2 loses power" lose_power node2
step "it boots" power_on node2
step "it is the primary again, without a wait for node1" within 150 is_primary node2
step "no node has fenced itself" not grep -E '(node.) fences \1' "${shared:?}/events"
