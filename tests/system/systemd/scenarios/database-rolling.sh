# SPDX-License-Identifier: GPL-2.0-or-later
#
# A primary of PAF that is stopped cleanly gets a lower score, and takes over again in a rolling restart.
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
	step "the score of $1 is lowered" within 20 has_low_score "$standby"
	step "the cluster starts on $1" on "$1" pcs cluster start
}

make_database
restarts node1
restarts node2

step "node2 replicates" within 120 is_ready node1
step "only Pacemaker stops on node2" on node2 systemctl stop pacemaker
step "it restarts on node1" on node1 systemctl restart pacemaker
step "health there says why it waits" within 30 health_has node1 'for its start on the other members'
step "and advises a start on node2" within 30 health_has node1 'do: [^:]* stops on node2;'
step "the advice is followed" on node2 systemctl start pacemaker
step "node1 serves again" within 120 is_writable node1
