# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A clone of node1 starts on another machine while the pair rests. A disk keeps no clone out, but the clone notices node1"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_REST_MS=20000

# The mount is only in the namespace of that node: give_uuid NODE UUID
give_uuid()
{
	lab_in "$1" sh -e -c "mount -t tmpfs tmpfs /sys/class; mkdir -p /sys/class/dmi/id; echo $2 >/sys/class/dmi/id/product_uuid"
}

scenario_boot() { give_uuid node1 original; }

scenario()
{
	scene_both_vote
	lab_demand 20 clone "node1 records its machine" lab_in node1 grep -qs original /var/lib/qarb/machine
	lab_demand 20 clone "node1 records its arbiter" lab_in node1 test -s /var/lib/qarb/arbiter-0
	lab_split 1,2 3
	cp "$LAB_DIR"/disk/node{1,3}.dev
	lab_in node1 mkdir -p /etc/qarb
	scene_asleep node1 node2
	scene_clone_node1
	give_uuid node3 copy
	lab_expect casting node1 node2
	lab_cluster_start node3
	lab_expect novote node3
	lab_demand 45 clone "the clone finds the slot in use" lab_in node3 sh -c "$LAB_QARBCTL health | grep -q 'another machine uses'"
	lab_answers node3 0 original cat /var/lib/qarb/machine
	lab_expect voting node1 node2
}
