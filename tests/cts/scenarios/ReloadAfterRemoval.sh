# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbd is restarted without a quorum device, and later gets one with a typo: it does not go back to its former arbiter"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	LAB_DEVICE=absent lab_reload "no device"
	lab_announce_restart node2
	lab_device_restart node2
	lab_require 10 "node2 waits for a device" scene_logged node2 "has no quorum device yet"
	LAB_ARBITER="devcie: /dev/other" lab_reload "a typo"
	lab_demand 10 refused "node2 waits for a correct file" scene_logged node2 "waits for a correct one"
}
