# SPDX-License-Identifier: GPL-2.0-or-later
#
# Root adds, rotates and revokes the cluster's key, and puts key files in place, while the witness runs in its unit.
# Needs: own-cluster

tls=${key:?}
tls=${tls%/*}

witness() { on arbiter qarb-witness "$@"; }
connects() { on "$1" qarbctl disk list witness:arbiter.example.org; }
vote_is_kept() { throughout 3 both votes && not logged node1 qarbd vote-no "@$began" && not logged node2 qarbd vote-no "@$began"; }

# change_key add|rotate
change_key() {
	step "root runs $1" witness "$1" lab
	step "node1 gets the new key" copy_cluster_key node1
	step "the previous key stays while node2 uses it" not witness revoke --old lab
	step "node2 gets the new key" copy_cluster_key node2
	step "the previous key is revoked" within 30 witness revoke --old lab
	step "no node has lost the vote" vote_is_kept
}

# The service runs as a dynamic user, who cannot read this copy.
put_as_root() { on arbiter sh -c "install -m 600 $tls/$1 /root/copy && rm $tls/$1 && install -m 600 /root/copy $tls/$1"; }

make_cluster
add_qarb
began=$((EPOCHSECONDS + 1))
pid=$(main_pid arbiter qarb-witness)
change_key add
change_key rotate
step "the witness was not restarted" test "$pid" = "$(main_pid arbiter qarb-witness)"

step "root replaces the shared key by a copy" put_as_root keys.psk
step "root replaces the cluster's key by a copy" put_as_root cluster-lab.psk
step "status does not report that all is well" not witness status
step "no node has lost the vote" vote_is_kept
step "the witness is restarted" on arbiter systemctl restart qarb-witness
step "status reports that all is well" witness status
step "the key opens the disk" both connects
recovers

step "the key is not revoked by accident" not witness revoke lab
step "the key is revoked" witness revoke --force lab
step "both nodes lose the vote when their shared long lease ends" within 60 both lacks_vote
step "the key no longer opens the disk" not connects node1
step "the cluster gets another key" witness add lab
step "the nodes get it" both copy_cluster_key
recovers
