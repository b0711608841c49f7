# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Two of 3 nodes lose each other, without Pacemaker: no node leaves, and health reports the ring that keeps forming on every node"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_PACEMAKER=no
LAB_FENCING=no

# The loop breaks each ring before its synchronisation ends, whatever the device polls. So the old quorum stays.
scenario_audit() { scene_audit_except waiting; }

reports_the_loop()
{
	[[ $(lab_in "$1" "$(lab_program "$1" qarbctl)" health) == *"keeps forming the same ring"* ]]
}

scenario()
{
	local n
	scene_all_vote
	sleep 2
	lab_cut node1 node2
	for n in $(lab_node_names); do
		lab_demand 60 reported "health on $n reports the loop" reports_the_loop "$n"
	done
	sleep 3
	scene_heal
	! reports_the_loop node2 || lab_blame reported "health still reports the loop"
}
