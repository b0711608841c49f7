# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="As DiskPauseInSplit, and the loser's qarbd is killed just before the next ring, so that nobody could end an old vote"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_DISK=faulty
lab_short_lease

scenario()
{
	local since
	scene_both_vote
	since=$(lab_now_ns)
	# corosync must still think that the device is alive when the ring forms.
	scene_cut_until node2 600 scene_vote_pauses node2
	scene_daemon_killed node2
	scene_loser_stays_out "$since"
}
