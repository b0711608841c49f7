# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health names the cause, and its remedy helps: a node without its key, and a witness that was set back"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no

missing_key()
{
	lab_device_stop node2
	lab_in node2 rm /etc/qarb/tls/keys.psk
	lab_device_start node2
	scene_health 'problem: node2 has no key that arbiter witness accepts: no keys in .* do: copy' node2
	lab_key_copy witness keys.psk node2 keys.psk
	scene_health ': HEALTHY' node1 node2
}

# The files are written in place, as when a snapshot of the machine is restored.
set_back()
{
	lab_in witness cp -a "$LAB_WITNESS_STATE" /run/snapshot
	sleep 1
	lab_cluster_stop node2
	scene_health 'problem: node2 ' node1
	lab_witness_end KILL
	lab_in witness sh -c "cd /run/snapshot && find . -maxdepth 1 -type f -exec cp {} '$LAB_WITNESS_STATE' ';'"
	lab_witness_start
	scene_health 'problem: arbiter witness has gone back to an older state.*systemctl restart qarbd' node1
	lab_device_stop node1
	# Otherwise the vote of the old qarbd would pass for that of the new one.
	lab_require 20 "the old vote ends" lab_votes_not node1
	lab_device_start node1
	lab_demand 60 reported "node1 has the vote after the remedy" lab_votes node1
}

scenario()
{
	scene_both_vote
	missing_key
	set_back
	lab_expect voting node1
}
