# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node finds a stored pledge, by which its peer may vote without a lease: it does not vote, and names the cure"
LAB_DEVICE=qarb LAB_PACEMAKER=no LAB_FENCING=no

scenario()
{
	local round
	scene_both_vote
	for round in 1 2; do
		lab_device_stop node2
		lab_in node2 sh -c 'cat >/var/lib/qarb/pledge' <"$LAB_TOP/tests/golden/stored/0.5.0/pledge"
		lab_device_start node2
		lab_demand 20 reported "node2 names the cure" lab_in node2 sh -c \
			"$LAB_QARBCTL status 2>&1 | grep 'before 1.0.0.*delete /var/lib/qarb/pledge'"
		sleep 3
		lab_votes_not node2 || lab_blame novote "node2 votes in round $round"
		lab_in node2 rm /var/lib/qarb/pledge
		lab_demand 30 voting "node2 votes without a restart" lab_votes node2
	done
}
