# SPDX-License-Identifier: GPL-2.0-or-later
#
# A service on DRBD, with a witness, as drbd.md sets it up. The service counts, and logs each number that it has stored.

typed() { follow doc/pacemaker/drbd.md "$@"; }
# Debian's kernel has DRBD 8.4, so the page's lines for that version replace `net` and `handlers`.
print_resource() {
	local page=${lab:?}/trees/qarb/doc/pacemaker/drbd.md
	sed -n '/^    resource r0 {/,/^      meta-disk /s/^    //p' "$page"
	sed -n '/^    disk { /,/^    }/s/^  //p' "$page"
	sed -n '/^      on node1 /,/^    }/s/^    //p' "$page"
}
write_resource() { print_resource | sed 's/192\.0\.2\./10.77.0./' | on "$1" sh -c 'cat >/etc/drbd.d/r0.res && sync'; }
is_synchronised() { on "$1" drbdadm dstate r0 | grep -x UpToDate/UpToDate; }
is_idle() { on "$1" crm_resource --wait --timeout=60s; }
is_unfenced() { on "$1" cibadmin --query --scope constraints >"$lab/constraints" && ! grep drbd-fence "$lab/constraints"; }
last_stored() { sed -n 's/.*: stored \([0-9]*\)\..*/\1/p' "${shared:?}/$1.log" | tail -n 1; }
stores_more_than() { [ "$(last_stored "$1")" -gt "$2" ]; }
has_score() { on node1 crm_attribute --node "$1" --lifetime reboot --name master-data --query --quiet | grep -x "$2"; }
scores_are_equal() { has_score node1 10000 && has_score node2 10000; }

# returns NODE SERVING-NODE
returns() {
	step "$1 boots" power_on "$1"
	step "its data becomes current" within 200 is_synchronised "$1"
	step "DRBD removes its constraint" within 60 is_unfenced "$2"
	step "both nodes have the vote" within 60 both votes
	step "Pacemaker is idle" is_idle "$2"
	step "$2 has kept quorum" kept_quorum "$2"
	undisturbed
}

# make_drbd: node1 serves.
make_drbd() {
	step "the cluster has no service yet" on node1 cibadmin --delete --xml-text '<primitive id="app"/>'
	step "Pacemaker is idle" is_idle node1
	add_third_machine
	step "the witness gets its command" follow doc/arbiters/witness.md arbiter '^qarb-witness add '
	step "a node gets its command" follow doc/arbiters/witness.md node1 '^qarbctl setup witness:' --yes
	step "the nodes have no router, so the switch is their gateway" on node1 qarbctl set gateway=10.77.3.254 --yes
	step "DRBD is configured" both write_resource
	for node in node1 node2; do
		step "DRBD starts on $node" typed $node '^drbdadm create-md '
	done
	step "the nodes connect" within 60 eval 'on node1 drbdadm cstate r0 | grep Connected'
	step "the first synchronisation is skipped" typed node1 'clear-bitmap'
	step "the filesystem is made" typed node1 'mkfs'
	step "the template is copied" typed node1 '^cp '
	step "it gets an address of this network" on node1 sed -i s/192.0.2.100/10.77.3.100/ drbd.crmsh
	step "it is loaded" typed node1 '^crm configure load '
	step "the service starts" within 120 eval 'serves node1 || serves node2'
	step "Pacemaker is idle" is_idle node1
	step "qarb-crm finds nothing" typed node1 '^qarb-crm check'
	step "the cluster is healthy" within 60 health_has node1 HEALTHY
	if serves node2; then
		step "the scores show two current copies" within 60 scores_are_equal
		step "the service moves to node1" typed node1 '^qarb-crm failback '
	fi
}
