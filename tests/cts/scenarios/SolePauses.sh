# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The sole survivor stands still for 4 s, also after a reload, and keeps quorum. Its timeout is short again when its peer is back"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_QARB="rest_ms: 12000"

has_no_grace() { [[ $(scene_device_ms node1 timeout) == "$LAB_TIMEOUT" ]]; }

pause()
{
	lab_demand 10 grace "node1 has a grace" scene_has_grace node1
	sleep 1
	lab_freeze node1
	sleep 4
	lab_thaw node1
	sleep 2
}

scenario()
{
	local since
	scene_sole
	# The sampler stands still too, but it misses no announcement.
	lab_expect unsteady node1
	since=$(lab_now_ns)
	pause
	scene_asleep node1
	lab_in node1 corosync-cfgtool -R >/dev/null
	sleep 1
	pause
	lab_cluster_start node2
	lab_require 30 "node2 has the vote" lab_votes node2
	lab_demand 10 grace "node1 has taken its grace back" has_no_grace
	scene_quorum_stayed node1 "$since"
	lab_expect voting node1 node2
}
