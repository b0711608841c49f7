# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="One of three disks is emptied while an added node has not yet written its slot: no vote is lost, the disk no longer counts, and the node joins"
LAB_DEVICE=qarb
LAB_ARBITERS=disk,disk,disk
LAB_DISK=faulty
LAB_NODES=3
LAB_LISTED="node1 node2"
LAB_START_NODES="node1 node2"
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_QARB=outage_ms:0
LAB_EMPTIED=yes

emptied_is_named()
{
	lab_status node1 | jq -e 'any(.. | objects; .id == "slot-unreadable" and .arbiter == "disk0")' >/dev/null
}

scenario()
{
	local n
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	LAB_LISTED="node1 node2 node3"
	lab_reload "node3 is added"
	lab_require 10 "node3 has a slot" scene_logged node1 "slot-given.* node=3 slot=2"
	# The nodes that run write their slots again. Zeros are valid in the slot of node3, so only
	# the missing header shows that the disk was emptied.
	if [[ $LAB_EMPTIED == yes ]]; then
		lab_stamp lab fault disk-emptied disk0
		dd if=/dev/zero of="$(<"$LAB_DIR/disk/common.dev")" bs=1M count=1 \
			oflag=direct conv=notrunc,fsync status=none
		lab_demand 5 reported "the status names the emptied disk" emptied_is_named
	fi
	sleep 4
	lab_expect maycease node1 node2
	lab_expect unsteady node1 node2
	lab_arbiters_lose disk2
	for n in node1 node2; do
		lab_demand 5 novote "$n has no vote with an emptied disk and one other" lab_votes_not "$n"
	done
	lab_expect novote node1 node2
	sleep 4
	lab_expect mayvote node1 node2
	lab_arbiters_back
	lab_cluster_start node3
	scene_all_vote
	sleep 2
	lab_expect voting node1 node2 node3
}
