# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="With a qnetd, the last node keeps quorum while each process of qarbd is killed, and while qarbd is restarted, also after a refused reload"
lab_qnetd_pair

scenario()
{
	local name
	scene_sole
	for name in decider disk0 voter service; do
		sleep 3
		scene_kill node1 "qarbd-$name"
	done
	sleep 3
	lab_device_restart node1
	sleep 5
	lab_in node1 sed -i 's/algorithm: /&x/' /etc/corosync/corosync.conf
	lab_in node1 corosync-cfgtool -R >/dev/null
	lab_require 10 "qarbd refuses the file" scene_logged node1 "configuration refused"
	lab_announce_restart node1
	lab_device_restart node1
	sleep 35
	lab_expect voting node1
}
