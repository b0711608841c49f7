# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The disk of one node is gone for a minute and comes back as another device: the vote comes without a restart, and on_arbiter runs its program both times"
LAB_DEVICE=qarb
LAB_DISK=faulty
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_QARB="on_arbiter: /bin/sh -c 'echo \$1 \$QARB_EVENT \$QARB_ARBITER \$QARB_CLUSTER \$QARB_NODE_ID \$QARB_ARBITERS_LOST/\$QARB_ARBITERS >>/run/events' tell 'the admin'"
lab_brief_outage

# What the program of on_arbiter was run for on a node: ran_for NODE EVENTS
ran_for() { [[ $(lab_in "$1" sh -c 'cat /run/events 2>/dev/null' | paste -sd,) == "$2" ]]; }

scenario()
{
	local lost="the admin lost san1 lab 1 1/1"
	scene_both_vote
	lab_expect steady node1 node2
	lab_expect casting node2
	lab_disk_fail node1
	lab_disk_detach node1
	lab_demand 5 novote "node1 has no vote without its disk" lab_votes_not node1
	lab_demand 10 hook "on_arbiter reports the loss on node1" ran_for node1 "$lost"
	sleep 55
	lab_disk_replug node1
	lab_expect voted node1
	lab_require 30 "node1 has the vote again" lab_votes node1
	lab_demand 10 hook "on_arbiter reports that the disk is back" ran_for node1 "$lost,the admin back san1 lab 1 0/1"
	ran_for node2 "" || lab_blame hook "on_arbiter ran on node2, whose disk was never lost"
	lab_expect voting node1 node2
}
