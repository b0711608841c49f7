# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="An exact copy of node1 starts twice while the pair rests. A disk keeps no copy out, but the copy notices node1"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_REST_MS=20000

copy_is_refused()
{
	lab_cluster_start node3
	lab_expect novote node3
	lab_demand 45 clone "the copy finds the slot in use" lab_in node3 sh -c "$LAB_QARBCTL health | grep -q 'another machine uses'"
}

give_arbiter() { cp "$LAB_DIR"/disk/node{1,3}.dev; }

scenario()
{
	scene_both_vote
	lab_demand 20 clone "node1 records its arbiter" lab_in node1 test -s /var/lib/qarb/arbiter-0
	lab_split 1,2 3
	give_arbiter
	lab_in node1 mkdir -p /etc/qarb
	scene_asleep node1 node2
	scene_clone_node1
	lab_expect casting node1 node2
	copy_is_refused
	lab_cluster_stop node3
	copy_is_refused
	lab_expect voting node1 node2
}
