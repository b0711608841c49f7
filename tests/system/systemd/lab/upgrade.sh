# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios that upgrade a running cluster of $release to today's packages, with the commands of upgrading.md.

: "${lab:?}" "${release:?}"
[ -d "$lab/trees/$release" ] || skip "release $release is not in the history of this repository"
. "${here:?}/lab/dropin.sh"

page() { told follow doc/operate/upgrading.md "$@"; }

# ---- the cluster of the release, made as its own manual says

install_old_node() { on "$1" sh -c "cd ~/$release && apt-get install -y ./qarb_*.deb ./qarb-pacemaker_*.deb $2"; }
install_old_witness() { on arbiter sh -c "cd ~/$release && apt-get install -y ./qarb-witness_*.deb && qarb-witness add lab"; }

make_old_witness_cluster() {
	make_cluster --enable
	step "the third machine is a witness of $release" install_old_witness
	step "the nodes have the packages of $release" both install_old_node ''
	step "its setup adds the witness" change setup "witness:${third:?}"
	recovers
}

make_old_qnetd_cluster() {
	make_pcs_pair
	step "the nodes have the packages of $release" both install_old_node './qarb-qdevice_*.deb'
	step "its setup takes over from corosync-qdevice" change setup
	step "qarbd votes on both nodes" within 60 both qarbd_votes
	recovers
}

# ---- the upgrade

# runs_package MACHINE UNIT PACKAGE PROGRAM: the process of the unit is the program in today's package.
runs_package() {
	dpkg-deb --fsys-tarfile "$lab/trees/packages/$3"_*.deb | tar -x -O "./usr/sbin/$4" |
		on "$1" cmp - "/proc/$(main_pid "$1" "$2")/exe"
}
is_upgraded() { runs_package "$1" qarbd qarb qarbd && runs_package "$1" qarb-fence-bridge qarb-pacemaker qarb-fence-bridge; }

# A disk that is formatted again has another UUID.
uuid_of() { on node1 qarbctl disk dump "$1" | grep -m 1 -oE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}'; }
is_healthy() { told on "$1" qarbctl health | grep ': HEALTHY'; }

# What programs read in a running cluster: metrics with the names of their labels, and JSON that has no schema.
# names_in_output ARBITER
names_in_output() {
	local command commands=('weight list' explain)
	[[ $1 != witness:* ]] || commands+=("disk list $1" "disk dump $1")
	{
		on node1 qarbctl status --output-as=prometheus
		[[ $1 != witness:* ]] || on arbiter qarb-witness status --output-as=prometheus
	} | sed -E '/^# HELP/d; s/="[^"]*"//g; /^#/!s/ .*//'
	for command in "${commands[@]}"; do
		on node1 sh -c "qarbctl $command --output-as=json" |
			jq -r --arg command "$command" 'paths | "\($command): \(map(strings) | join("."))"'
	done
}

has_old_names() {
	names_in_output "$1" >"$lab/names.new" && grep -x qarb_vote "$lab/names.old" && grep '^explain: ' "$lab/names.old" &&
		! grep -vxFf "$lab/names.new" "$lab/names.old"
}

upgrade_witness() {
	put arbiter /root "$lab"/trees/packages/*
	step "the witness gets today's package" page arbiter '^./qarb-apt install ./qarb-witness_'
	step "it runs today's program" runs_package arbiter qarb-witness qarb-witness qarb-witness
	step "the old nodes have the vote" within 30 both votes
	steady
}

upgrade_node() {
	local more=
	! on "$1" dpkg --status qarb-qdevice >/dev/null 2>&1 || more='./qarb-qdevice_*.deb'
	put "$1" /root "$lab"/trees/packages/*
	step "$1 stops its daemons" page "$1" '^systemctl stop '
	step "it gets today's packages" page "$1" '^./qarb-apt install ./qarb_' "$more -y"
	step "it starts its daemons" page "$1" '^systemctl start '
	step "it has the vote" within 30 eval "page $1 '^qarbctl status' | grep '^vote: YES'"
	step "it runs today's programs" is_upgraded "$1"
	steady
}

# The node that serves loses power, and boots again.
fails_over() {
	local node
	node=$(serving)
	step "$node loses power" power_off "$node"
	step "the other node takes over" within 90 serves "$(other "$node")"
	step "$node boots" power_on "$node"
	recovers "$node goes down" "$(other "$node") fences $node" "app starts on $(other "$node")"
	step "a new record of quorum begins" both forget_quorum
}

# upgrade_cluster ARBITER: "qnetd", or the address of a witness.
upgrade_cluster() {
	local first
	first=$(serving)
	names_in_output "$1" >"$lab/names.old"
	step "a new record of quorum begins" both forget_quorum
	[[ $1 != witness:* ]] || upgrade_witness
	upgrade_node "$first"
	step "the releases vote together" throughout 25 both votes
	steady
	# Each release takes over once from the other.
	fails_over
	fails_over
	upgrade_node "$(other "$first")"
	step "health says HEALTHY on both nodes" within 60 both is_healthy
	step "the output has all metrics and fields of $release" has_old_names "$1"
	steady
}
