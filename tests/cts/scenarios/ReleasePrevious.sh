# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="The witness and two nodes are upgraded from the previous release and go back to it, one by one: quorum stays, and the users of the service notice nothing"
# The earlier release is built first.
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_EARLIER=$LAB_PREVIOUS_RELEASE
LAB_EARLIER_NODES=witness
LAB_QARB=$'workload: auto\ncold_start: last'

scenario_boot()
{
	lab_install node1 earlier
	lab_install node2 earlier
}

is_healthy() { [[ $(lab_in "$1" "$LAB_QARBCTL" health 2>&1) == *": HEALTHY"* ]]; }

# The process is the program of that release: runs MACHINE PROGRAM earlier|today
runs()
{
	local build=$LAB_BUILD pid
	[[ $3 == today ]] || build=$LAB_BUILD/earlier/$LAB_EARLIER/build
	pid=$(lab_in "$1" pgrep --oldest -f "${2##*/}") &&
		lab_in "$1" cat "/proc/$pid/maps" | awk -v inode="$(stat -c %i "$build/$2")" '
			$5 == inode { found = 1 }
			END { exit !found }'
}

# Whatever releases run together, the cluster is healthy and knows who serves.
settles()
{
	local n
	lab_demand 20 weight "node1's slot counts its services after $1" lab_slot_weighs node2 node1 2
	for n in node1 node2; do
		lab_demand 20 voting "$n has the vote after $1" lab_votes "$n"
		lab_demand 20 health "$n is healthy after $1" is_healthy "$n"
	done
	scene_stayed node1 node2
	echo "  $1: healthy" >>"$LAB_DIR/timeline"
}

change_witness()
{
	LAB_EARLIER_NODES=
	[[ $1 == today ]] || LAB_EARLIER_NODES=witness
	lab_witness_restart TERM 0
	settles "the witness has the programs of $1"
}

change_node()
{
	lab_release_stop "$1"
	lab_install "$1" "$2"
	sleep 3
	lab_release_start "$1"
	runs "$1" release/qarbd "$2" || lab_fail "$1 does not run the qarbd of $2"
	settles "$1 has the programs of $2"
}

scenario()
{
	local since
	scene_both_vote
	scene_bridges
	lab_use_service
	scene_stays node1 node2
	lab_expect steady node1 node2
	since=$(lab_now_ns)
	runs node1 release/qarbd earlier || lab_fail "node1 does not run the earlier qarbd"
	change_witness today
	change_node node2 today
	change_node node1 today
	change_node node2 earlier
	change_node node1 earlier
	change_witness earlier
	scene_used "$since" "there and back"
	lab_expect voting node1 node2
}
