# SPDX-License-Identifier: GPL-2.0-or-later
#
# BY HAND in qarbctl-setup(8), with packages and a witness; then the packages are updated, in both orders.
# Needs: own-cluster packages

. "${here:?}/lab/packages.sh"

install_witness() {
	put arbiter /root "${lab:?}"/trees/packages/qarb-witness_*.deb &&
		on arbiter sh -c 'cd && apt-get install ./qarb-witness_*.deb' && stopped arbiter qarb-witness &&
		on arbiter systemctl enable --now qarb-witness && follow doc/arbiters/witness.md arbiter '^qarb-witness add ' &&
		both manual '^mkdir .*/etc/qarb/tls' && both manual '^scp '
}
add_witness() { manual node1 '^qarbctl disk init .* witness:' && manual node1 '^pcs quorum device add .* witness='; }
witness_returns() {
	on arbiter systemctl stop qarb-witness && within 60 lacks_vote node1 && on arbiter systemctl start qarb-witness &&
		within 60 both votes
}
update_witness() {
	local pid
	pid=$(main_pid arbiter qarb-witness)
	on arbiter sh -c 'cd && apt-get install --reinstall -y ./qarb-witness_*.deb' &&
		[ "$pid" != "$(main_pid arbiter qarb-witness)" ] && on arbiter qarb-witness status && within 10 both votes
}

update() {
	local pid
	pid=$(main_pid "$1")
	step "the packages are installed again on $1" manual "$1" '^./qarb-apt install ' '--reinstall -y'
	step "that has restarted nothing" test "$pid" = "$(main_pid "$1")"
	step "the daemons are restarted" on "$1" systemctl restart qarbd qarb-fence-bridge
	recovers
}

make_cluster
step "the packages are installed, and start and enable nothing" both install_packages
step "the witness runs, and the nodes have the cluster's key" install_witness
step "pcs adds the witness" add_witness
recovers
step "the vote ends and returns with the witness" witness_returns
step "an update restarts the witness" update_witness
in_turn update
step "pcs removes the witness" remove_device
undisturbed
