# SPDX-License-Identifier: GPL-2.0-or-later
#
# With a qnetd, a former primary does not fence a successor that has no record of its promotion and starts no Pacemaker.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

has_record() { on "$1" test -e /var/lib/qarb/last-node; }

# make_read_only NODE UNIT DIRECTORY: until the next boot.
make_read_only() {
	on "$1" nsenter --target "$(main_pid "$1" "$2")" --mount sh -ec "mount --bind $3 $3; mount -o remount,bind,ro $3"
}

make_database
start_at_boot
step "node2 replicates" within 120 is_ready node1
step "it may be promoted" within 30 has_saved_score node2 1000
step "it knows that it is outdated" has_mark node2
step "it will boot without Pacemaker" on node2 systemctl disable pacemaker

step "the qnetd stops" on arbiter systemctl stop corosync-qnetd
step "node1 dies" lose_power node1
step "node2 removes its mark without the vote" within 60 not has_mark node2
step "it can record nothing more" make_read_only node2 qarbd /var/lib/qarb
step "the qnetd starts" on arbiter systemctl start corosync-qnetd
step "node2 is promoted" within 120 is_writable node2
step "it commits a row" sql node2 'insert into t default values'
step "it has not recorded that it is the last node" not has_record node2
step "it loses power" lose_power node2

step "both nodes boot" both switch_on
step "node1 has quorum" within 60 quorate node1
forget_events
step "its Pacemaker waits" within 30 is_held node1
step "for more than five minutes" throughout 330 is_held node1
undisturbed
both on qarbctl health
step "health gives the reason" health_has node1 'because this node may have older data'
step "Pacemaker is started on node2" on node2 systemctl start pacemaker
step "it is the primary again" within 180 is_writable node2
step "no commit is lost" has_rows node2 1
step "no node has fenced itself" nobody_fenced_itself

# So no node takes over whose disk was read-only before its primary died.
step "node1 was not prepared, and is switched off" within 120 test -e "${shared:?}/node1.off"
step "node2 is alone" within 60 on node2 sh -c 'corosync-quorumtool -s | grep -E "^Nodes: +1$"'
step "its corosync can store nothing more" make_read_only node2 corosync /var/lib/corosync
step "node1 boots" switch_on node1
step "that corosync ends with the new ring" within 60 logged node2 corosync 'store new ring id'
step "it has failed" within 30 on node2 systemctl is-failed corosync
