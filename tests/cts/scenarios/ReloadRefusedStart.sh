# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is started after corosync refused a reload, which may have dropped arbiters: it waits for a good reload"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no

# The value is one that corosync refuses.
reload_refused()
{
	lab_corosync_conf | sed 's/^    version: 2$/&\n    merge: 1/' >"$LAB_DIR/corosync.conf"
	lab_in node1 cp /run/lab/corosync.conf /etc/corosync/corosync.conf
	lab_in node2 cp /run/lab/corosync.conf /etc/corosync/corosync.conf
	lab_stamp lab fault reload refused
	! lab_in node1 corosync-cfgtool -R >"$LAB_DIR/reload.out" 2>&1 ||
		lab_fail "corosync took a reload that it was to refuse"
}

scenario()
{
	scene_both_vote
	reload_refused
	lab_device_stop node1
	lab_device_start node1
	lab_require 10 "node1 says that it waits" scene_logged node1 "so qarbd waits until a reload succeeds"
	sleep 2
	lab_votes_not node1 || lab_blame voted "node1 votes with what corosync has left of the arbiters"
	lab_votes node2 || lab_blame voted "node2, which was not restarted, has lost the vote"
	lab_reload "good again"
	lab_require 60 "node1 has the vote after a good reload" lab_votes node1
	lab_expect voting node1 node2
}
