# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A pair is upgraded with Pacemaker stopped on each node in turn. A leaver and a holder go back to the previous release, and failovers work"
# The earlier release is built first.
SCENARIO_SECONDS=900
scene_tenure_pair witness
LAB_EARLIER=$LAB_PREVIOUS_RELEASE

scenario_prepare() { lab_earlier_build; }

scenario_boot()
{
	lab_install node1 earlier
	lab_install node2 earlier
}

is_whole()
{
	lab_require 60 "both nodes are online" lab_peers_online "$1"
	scene_vote_returns node1 node2
}

# boot_with NODE earlier|today
boot_with()
{
	lab_power_on "$1"
	lab_install "$1" "$2"
	lab_start_into "$1" 1,2
	is_whole "$1"
}

# Corosync and Pacemaker go on: restart_with NODE earlier|today
restart_with()
{
	lab_release_stop "$1"
	lab_install "$1" "$2"
	lab_device_start "$1"
}

upgrade()
{
	lab_expect service stop:node1 start:node2
	lab_shut_down node2
	boot_with node2 today
	lab_expect steady node2
	lab_shut_down node1
	lab_require 20 "node2 has quorum alone" lab_has_quorum_alone node2
	sleep 3
	scene_got_no_tenure node2 0 "the release of node1 ignores it"
	boot_with node1 today
}

# The earlier release leaves the pledge in place, so the next upgrade finds it.
leaver_goes_back()
{
	scene_tenure_by_pledge node2 node1
	boot_with node1 earlier
	scene_tenure_ends node2
	restart_with node1 today
	lab_demand 20 pledge "node1 deletes its old pledge" lab_lacks_pledge node1
	is_whole node1
}

# The earlier release cannot answer that its tenure has ended.
holder_goes_back()
{
	lab_signal node1 TERM pacemakerd
	lab_require 60 "Pacemaker has stopped on node1" lab_not_running node1 pacemakerd
	lab_release_stop node1
	scene_has_tenure node2
	lab_has_pledge node1 || lab_blame pledge "node1 has not pledged"
	restart_with node2 earlier
	lab_release_start node1
	lab_demand 20 pledge "node1 deletes its pledge" lab_lacks_pledge node1
	lab_pacemaker_start node1
	is_whole node1
}

# fail_over VICTIM SURVIVOR
fail_over()
{
	local since
	lab_expect fenced "$1"
	lab_expect service "start:$2"
	since=$(lab_now_ns)
	lab_power_off "$1"
	scene_takes_over "$2" "$since" 20 "the death of $1"
	scene_is_rebooted "$1"
}

scenario()
{
	scene_bridges
	upgrade
	leaver_goes_back
	holder_goes_back
	lab_expect unsteady node2
	fail_over node2 node1
	boot_with node2 earlier
	restart_with node1 earlier
	is_whole node1
	fail_over node1 node2
}
