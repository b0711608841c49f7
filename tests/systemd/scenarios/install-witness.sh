# SPDX-License-Identifier: GPL-2.0-or-later
#
# doc/install.md with packages and a witness; then the packages are updated, in both orders.
# Needs: own-cluster packages

. "${here:?}/lab/packages.sh"

start_witness() {
	put arbiter /root "${lab:?}"/trees/packages/qarb-witness_*.deb &&
		on arbiter sh -c 'cd && apt-get install ./qarb-witness_*.deb' && stopped arbiter qarb-witness &&
		on arbiter systemctl enable --now qarb-witness && within 20 on arbiter test -s "${key:?}" &&
		both manual '^mkdir .*/etc/qarb/tls' && both copy_key
}
add_witness() { manual node1 '^qarbctl disk init .* witness:' && manual node1 '^pcs quorum device add .* witness='; }
witness_returns() {
	on arbiter systemctl stop qarb-witness && within 30 lacks_vote node1 && on arbiter systemctl start qarb-witness &&
		within 60 both votes
}

update() {
	local pid
	pid=$(main_pid "$1")
	step "the packages are installed again on $1" manual "$1" '^apt-get install ' '--reinstall -y'
	step "that has restarted nothing" test "$pid" = "$(main_pid "$1")"
	step "the daemons are restarted" on "$1" systemctl restart qarbd qarb-fence-bridge
	recovers
}

make_cluster
step "the packages are installed, and start and enable nothing" both install_packages
step "the witness runs, and the nodes have its key" start_witness
step "pcs adds the witness" add_witness
recovers
step "the vote ends and returns with the witness" witness_returns
in_turn update
step "pcs removes the witness" remove_device
undisturbed
