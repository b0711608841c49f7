# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A cluster of the first release with three disks is upgraded and goes back: quorum and service stay, and a node that is upgraded alone has no vote"
# The earlier release is built first.
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_ARBITERS=disk,disk,disk
LAB_DISK=faulty
LAB_EARLIER=d884a20
LAB_REINIT=yes

scenario_prepare() { lab_earlier_build; }

scenario_boot()
{
	lab_install node1 earlier
	lab_install node2 earlier
}

# The mistake: node2 gets the other release while node1 goes on. change_alone earlier|today
change_alone()
{
	lab_release_stop node2
	lab_install node2 "$1"
	lab_expect novote node2
	lab_device_start node2
	sleep 14
	lab_demand 1 voting "node1 still has the vote" lab_votes node1
	lab_expect mayvote node2
}

# "0.1.0 with several arbiters" of upgrading.md. node2 has the release already.
change_together()
{
	local n
	lab_release_stop node1
	lab_release_stop node2
	lab_install node1 "$1"
	[[ $LAB_REINIT == no ]] || lab_disk_format --force
	lab_device_start node1
	lab_device_start node2
	for n in node1 node2; do
		lab_demand 20 voting "$n has the vote with the programs of $1" lab_votes "$n"
	done
}

scenario()
{
	local n
	scene_both_vote
	scene_stays node1 node2
	lab_expect steady node1 node2
	change_alone today
	lab_demand 1 reported "node2 says why it has no vote" scene_logged node2 used-with-other-arbiters
	change_together today
	scene_arbiters_lost
	sleep 3
	for n in node1 node2; do
		lab_demand 1 voting "$n has the vote with two disks of three" lab_votes "$n"
	done
	lab_arbiters_back
	change_alone earlier
	change_together earlier
	lab_expect voting node1 node2
	scene_stayed node1 node2
}
