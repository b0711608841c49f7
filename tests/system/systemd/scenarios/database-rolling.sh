# SPDX-License-Identifier: GPL-2.0-or-later
#
# A primary of PAF that is stopped cleanly keeps its score, so it can take over again as soon as it is back.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

# restarts PRIMARY
restarts() {
	local standby
	standby=$(other "$1")
	step "$standby replicates" within 120 is_ready "$1"
	step "the cluster stops on $1" on "$1" pcs cluster stop --force
	step "$standby is promoted" within 60 is_writable "$standby"
	step "Pacemaker has finished" on "$standby" crm_resource --wait --timeout=60s
	step "the bridge leaves the score alone" throughout 5 not logged "$standby" qarb-fence-bridge 'no longer the primary'
	step "the cluster starts on $1" on "$1" pcs cluster start
}

make_database
restarts node1
restarts node2
