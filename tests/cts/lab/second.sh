# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2153
#
# A second cluster that uses the same witness, without Pacemaker. Its machines are node3 and node4, but like
# every cluster it has the node ids 1 and 2. The audits would take both clusters for one that is split. So its
# samples have other names: second-node3 and second-node4.

# Its machines boot, and get the shared key.
lab_second_boot()
{
	local n
	for n in node3 node4; do
		LAB_SAMPLER=no lab_power_on "$n"
		lab_sampler_start "$n" "second-$n"
		lab_key_copy witness keys.psk "$n" keys.psk
	done
}

# Write its corosync.conf: lab_second_configure CLUSTER-NAME [EXPORT]
lab_second_configure()
{
	local n
	lab_has_power node3 || lab_second_boot
	LAB_LISTED="node3 node4" LAB_ID_BASE=-2 LAB_DISK_NODE=$LAB_DISK_NODE${2:+/$2} lab_corosync_conf |
		sed "s/cluster_name: lab/cluster_name: $1/" >"$LAB_DIR/second.conf"
	for n in node3 node4; do
		lab_in "$n" cp /run/lab/second.conf /etc/corosync/corosync.conf
	done
}

lab_second_start()
{
	LAB_SECOND_SINCE=$(lab_now_ns)
	LAB_PACEMAKER=no LAB_BRIDGE=no lab_start_together node3 node4
}

# It has never had the vote since it started. Stop it.
scene_second_gives_up()
{
	local n
	for n in node3 node4; do
		lab_require 2 "there are samples of $n" lab_flags "second-$n" >/dev/null
		[[ -z $(lab_vote_back_ms "second-$n" "$LAB_SECOND_SINCE") ]] ||
			lab_blame other "$n of the second cluster had the vote"
		LAB_PACEMAKER=no lab_cluster_stop "$n"
	done
}

# Make its disk, start it, and wait for its vote: scene_second_serves CLUSTER-NAME [EXPORT]
scene_second_serves()
{
	local n
	lab_second_configure "$@"
	lab_answers node3 0 "quorum disk 'second' of cluster '$1'" \
		"$(lab_program node3 qarbctl)" disk init --label second "$LAB_DISK_NODE${2:+/$2}"
	lab_second_start
	for n in node3 node4; do
		lab_demand 20 other "$n has the vote of its own cluster" lab_votes "second-$n"
	done
}

# The log of a node and its `qarbctl status` both have this: scene_explains NODE PATTERN
scene_explains()
{
	lab_demand 10 reported "$1 logs '$2'" scene_logged "$1" "$2"
	lab_wait 5 lab_status_says "$1" "$2" || lab_blame reported "qarbctl status on $1 says: $(lab_status_text "$1")"
}

# The output of `qarbctl status` in one line.
lab_status_text() { lab_in "$1" "$LAB_QARBCTL" status 2>&1 | tr -s ' \n' ' ' || :; }
lab_status_says() { [[ $(lab_status_text "$1") =~ $2 ]]; }

scene_witness_explains() { lab_demand 10 reported "the witness logs '$1'" lab_witness_said "$1"; }

# No command of node3 gets at the disk of the first cluster: scene_disk_is_closed REASON
scene_disk_is_closed()
{
	local command reason=$1 disk=$LAB_DISK_NODE/lab
	for command in list dump "repair --header" "repair --clear-slot 1 --confirm --all-nodes-stopped" \
		"probe --write --seconds 1" "init --force --while-running --label mine --cluster lab"; do
		# shellcheck disable=SC2086
		lab_answers node3 1 "$reason" "$(lab_program node3 qarbctl)" disk $command "$disk"
	done
	scene_witness_explains "$1"
}

# The second cluster has a key of its own. It does not open the disk of the first cluster, whether that one has
# the shared key or its own. Neither do the shared key and a revoked key.
scene_foreign_key()
{
	local n foreign="belongs to cluster other and does not open the disk of cluster lab"
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node1 node2
	lab_second_configure other
	lab_answers witness 0 '' "$LAB_WITNESS" add other
	[[ ${LAB_SECOND_KEY:-own} == shared ]] || lab_key_give other node3 node4
	scene_disk_is_closed "$foreign"
	lab_answers witness 0 '' "$LAB_WITNESS" add lab
	lab_key_give lab node1 node2
	lab_demand 15 key "the nodes leave the shared key" lab_old_key_revoked lab
	scene_disk_is_closed "$foreign"
	lab_in node3 sh -c 'rm /etc/qarb/tls/*'
	lab_key_copy witness keys.psk node3 keys.psk
	scene_disk_is_closed "cluster lab has its own key"
	lab_key_give other node3

	# Nobody else uses the disk, so only the key keeps the second cluster from voting.
	lab_expect maycease node1 node2
	lab_device_stop node1
	lab_device_stop node2
	lab_second_configure lab
	lab_second_start
	sleep 3
	[[ $LAB_EARLIER_NODES == *node3* ]] || scene_explains node3 "$foreign"
	scene_second_gives_up

	scene_second_serves other
	lab_answers witness 4 "in use by 2 of its nodes" "$LAB_WITNESS" revoke other
	lab_answers witness 0 '' "$LAB_WITNESS" revoke --force other
	for n in node3 node4; do
		lab_demand 6 revoked "$n has no vote with a revoked key" lab_votes_not "second-$n"
	done
	[[ $LAB_EARLIER_NODES == *node3* ]] || scene_explains node3 "revoked|rejects this node's key"
	lab_device_start node1
	lab_device_start node2
	scene_vote_returns node1 node2
	lab_votes_not second-node3 || lab_blame revoked "node3 has the vote again"
	lab_expect voting node1 node2
}

# This fails as long as a connected node uses the previous key.
lab_old_key_revoked() { lab_in witness "$LAB_WITNESS" revoke --old "$1" >>"$LAB_DIR/log/typed" 2>&1; }
