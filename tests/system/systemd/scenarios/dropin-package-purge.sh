# SPDX-License-Identifier: GPL-2.0-or-later
#
# With a witness, `apt-get purge qarb` is refused, twice, and removes no package. qarb-qdevice alone can go. After `qarbctl remove` the purge works.
# Needs: own-cluster packages

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

purge() { told on "$1" apt-get purge -y qarb; }
purge_is_refused() { { ! purge "$1"; } | grep "first run 'qarbctl remove'"; }
# shellcheck disable=SC2016 # for dpkg-query
has_all_packages() { [ "$(on "$1" dpkg-query --show --showformat='${db:Status-Status}\n' 'qarb*' | grep -c -x installed)" = 3 ]; }

make_pcs_pair
serve_on node1
step "both nodes get qarb" both on sh -c 'cd ~/packages && dpkg --install ./qarb_*.deb ./qarb-pacemaker_*.deb ./qarb-qdevice_*.deb'
step "setup finishes the takeover" change setup
step "the witness gets its command" add_witness arbiter
step "setup moves to the witness" change setup "witness:$third"
step "both nodes use it" within 15 both uses "witness:$third"
for try in first second; do
	step "the $try purge is refused" purge_is_refused node2
	step "all packages are still installed" has_all_packages node2
	step "the fence bridge still runs" on node2 systemctl is-active qarb-fence-bridge
	step "qarbd still votes" qarbd_votes node2
done
pid=$(main_pid node2)
step "qarb-qdevice alone can go" remove_package node2
step "that has left qarbd running" throughout 5 qarbd_votes node2
step "it is the same process" test "$pid" = "$(main_pid node2)"
restarts_with_pcs node2
step "the advice works" change remove
step "now the purge succeeds" purge node2
step "corosync-qdevice votes" within 60 both stock_votes
undisturbed
