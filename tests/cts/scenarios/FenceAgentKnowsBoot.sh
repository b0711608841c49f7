# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The tag by which fence_qarb recognises a reboot stays over a restart of the cluster, and changes with a boot"
LAB_DEVICE=qarb
LAB_PACEMAKER=no

boot_tag() { printf '%016x' "$(lab_in node2 corosync-cmapctl -g qarb.host_life | sed 's/.* //')" | cut -c 1-6; }

# start_again COMMAND...: stop node2's cluster, run the command, and start the cluster.
start_again()
{
	lab_cluster_stop node2
	lab_require 40 "node1 is alone" lab_members_are node1 1
	"$@"
	lab_power_on node2
	lab_cluster_start node2
	lab_require 60 "node2 has the vote" lab_votes node2
}

scenario()
{
	local tag
	scene_both_vote
	tag=$(boot_tag)
	start_again true
	[[ $(boot_tag) == "$tag" ]] || lab_fail "a restart looks like a boot"
	start_again lab_power_off node2
	[[ $(boot_tag) != "$tag" ]] || lab_fail "a boot looks like a restart"
}
