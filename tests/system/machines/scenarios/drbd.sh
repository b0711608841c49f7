# SPDX-License-Identifier: GPL-2.0-or-later
#
# The commands of drbd.md: a failover without loss of data, a return, a split, a failback, and outdated copies.

. "${here:?}/lab/drbd.sh"

is_fenced() { on "$1" cibadmin --query --scope constraints | grep drbd-fence; }
# replication_cut add|del
replication_cut() { on node1 sh -c "for port in dport sport; do ip rule $1 ipproto tcp \$port 7788 blackhole || exit; done"; }
# bridge_reads NODE PATTERN: the status of DRBD matches if it is read under the restrictions of the bridge's unit.
bridge_reads() {
	local limits
	mapfile -t limits < <(on "$1" systemctl cat qarb-fence-bridge |
		sed -nE 's/^(Capability|Lock|Memory|NoNew|Private|Protect|Restrict|SystemCall)/--property=&/p')
	[ ${#limits[@]} -gt 0 ] &&
		on "$1" systemd-run --quiet --wait --pipe "${limits[@]}" drbdsetup status | tr '\n' '~' | grep -E "$2"
}
refuses_outdated_copy() {
	local said code=0
	said=$(on node1 qarb-crm failback data-clone --to node2 2>&1) || code=$?
	echo "$said"
	[[ $code = 4 && $said == *"DRBD's copy of data on node2 is not up to date"* ]]
}

# node2 loses a tie, so only its workload can make it win the split.
make_drbd
step "it gets an ordinary stickiness" on node1 crm_resource --resource shop --meta --set-parameter resource-stickiness --parameter-value 100
step "its scores follow tie_breaker" on node1 qarb-crm generate --resource shop --policy follow-tie-breaker --apply
step "it stores data" within 30 stores_more_than node1 0
step "a new record of quorum begins" both forget_quorum
forget_events

step "node1 loses its power" power_off node1
stored=$(last_stored node1)
step "node2 takes over" within 120 serves node2
step "the service goes on counting after $stored" within 30 stores_more_than node2 "$stored"
step "no stored number was lost" not console_has node2 "stored $stored."
undisturbed "node1 goes down" "node2 fences node1" "app starts on node2"
returns node1 node2

step "the cluster network breaks" cables down node1 0
step "node1 is fenced" within 90 is_down node1
step "the service goes on" within 90 stores_more_than node2 "$(($(last_stored node2) + 2))"
undisturbed "node2 fences node1" "node1 goes down"
step "the network is repaired" cables up node1 0
returns node1 node2

step "the scores show two current copies" within 60 scores_are_equal
step "the administrator moves the service back" typed node2 '^qarb-crm failback '
step "it runs when that command ends" serves node1
step "no constraint of the move is left" not on node1 cibadmin --query --xpath //date_expression
undisturbed "app stops on node2" "app starts on node1"

# `health` finds an outdated copy by the constraint, the scores or drbdsetup. Under emulation it is too slow to be tested.
step "a new record of quorum begins" both forget_quorum
step "the bridge can see a current copy" bridge_reads node1 '^r0 role:Primary.* disk:UpToDate.* role:Secondary.* peer-disk:UpToDate.*~~$'
step "DRBD's link breaks" replication_cut add
step "DRBD adds its constraint" within 90 is_fenced node1
step "the service goes on" within 60 stores_more_than node1 "$(($(last_stored node1) + 2))"
step "the bridge can see the broken link" within 60 bridge_reads node2 '^r0 role:Secondary.* disk:.* connection:[A-Za-z]+~~$'
step "the link is repaired" replication_cut del
step "DRBD removes its constraint" within 120 is_unfenced node1
step "a current copy has the score of the primary" within 60 scores_are_equal

step "node2 goes into standby" on node1 crm_standby --node node2 --update on
step "Pacemaker is idle" is_idle node1
step "its next resync will be slow" on node2 sed -i 's/disk { /&c-max-rate 250k; /' /etc/drbd.d/r0.res
step "it misses some data" on node1 dd if=/dev/urandom of=/srv/app/more bs=1M count=24 conv=fsync
step "it comes back" on node1 crm_standby --node node2 --delete
step "its score shows the resync" within 90 has_score node2 10
step "no constraint does" is_unfenced node1
step "failback does not move to that copy" refuses_outdated_copy
steady

step "the witness dies" power_off arbiter
step "health reports that" within 30 health_has node1 "does not answer"
steady "arbiter goes down"
