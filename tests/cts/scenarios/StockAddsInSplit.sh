# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With stock corosync-qdevice, nodes are added on the losing side of a split: both sides have quorum"
LAB_DEVICE=net
LAB_NET_ALGORITHM=ffsplit
LAB_SYNC_TIMEOUT=
LAB_NODES=4
LAB_LISTED="node1 node2"
LAB_START_NODES="node1 node2"
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	local n
	lab_require 30 "node1 has the vote" lab_votes node1
	lab_split 1 2,3,4
	lab_require 60 "node2 has lost quorum" lab_not_quorate node2
	lab_require 60 "node1 has the vote alone" scene_alone_with_vote node1
	LAB_LISTED="node1 node2 node3 node4"
	lab_corosync_conf >"$LAB_DIR/corosync.conf"
	for n in node2 node3 node4; do
		lab_in "$n" cp /run/lab/corosync.conf /etc/corosync/corosync.conf
	done
	lab_in node2 corosync-cfgtool -R
	lab_cluster_start node3
	lab_cluster_start node4
	lab_require 60 "node2 has quorum" lab_is_quorate node2
	sleep 10
	lab_require 1 "node1 still has quorum" lab_is_quorate node1
	lab_require 1 "node2 still has quorum" lab_is_quorate node2
}
