# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness comes back from an image, twice: after 30 s the nodes renew its disk without a command, and the next failover works"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
lab_short_lease

renewals_are() { [[ $(grep -c 'have renewed' "${LAB_DIR:?}/witness/witness.out") == "$1" ]]; }

restart()
{
	lab_cluster_stop "$1"
	sleep 2
	lab_cluster_start "$1"
}

# The files are written in place, so the witness cannot notice it: comes_back NUMBER
comes_back()
{
	local n
	lab_in witness sh -c "rm -rf /run/image && cp -a '$LAB_WITNESS_STATE' /run/image"
	# Each restart of the leader raises the ballots, so that node2 cannot catch up from the image by itself.
	for n in node1 node2 node1 node2; do
		restart "$n"
		scene_health ': HEALTHY' node1 node2
	done
	lab_witness_end KILL
	lab_in witness sh -c "cd /run/image && find . -maxdepth 1 -type f -exec cp {} '$LAB_WITNESS_STATE' ';'"
	restart node2
	lab_witness_start
	scene_health 'has lost its state, and counts again when all nodes have renewed it' node1
	! lab_wait 15 renewals_are "$1" || lab_blame rollback "the disk was renewed before a copy of the cluster would be refused"
	lab_demand 40 rollback "the nodes renew the disk" renewals_are "$1"
	scene_health ': HEALTHY' node1 node2
}

scenario()
{
	scene_both_vote
	comes_back 1
	comes_back 2
	lab_power_off node1
	lab_require 30 "node2 has the vote" scene_group_serves 2
	lab_expect voting node2
}
