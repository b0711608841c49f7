# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With ffsplit, one of five nodes goes on by qarbctl alone, and the others return: all count the usual votes again"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_NODES=5
LAB_ALGORITHM=ffsplit
LAB_DEVICE_VOTES=1

shows_usual_votes() { [[ $(lab_in "$1" corosync-quorumtool -s) =~ Expected\ votes:\ +6.*\ 0\ +1\ +qarb ]]; }

scenario()
{
	local n
	scene_alone lab_witness_end TERM
	lab_answers node1 0 Done corosync-cfgtool -R
	sleep 5
	lab_demand 5 counted "node1 has quorum after the reload" lab_is_quorate node1
	lab_expect steady node1
	lab_announce_restart node1
	lab_device_restart node1
	sleep 3
	scene_boot_and_join node2
	lab_witness_start
	scene_boot_and_join node3 node4 node5
	for n in $(lab_node_names); do
		scene_decree_ends "$n"
		lab_demand 20 counted "$n needs four votes" scene_needs_votes "$n" 4
		lab_demand 20 reported "$n shows the usual votes" shows_usual_votes "$n"
	done
}
