# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The serving node of three loses power, and the leader of the disk as soon as it has decided on the ring without it: the last node goes on alone and serves"
LAB_DEVICE=qarb
LAB_NODES=3
LAB_TOKEN=6000
LAB_DC=node1
# Pacemaker does not fence a node without resources if the DC is lost in the same change of ring.
LAB_SERVICE_NODE=node3

scenario()
{
	local since
	scene_all_vote
	lab_require 20 "node1 leads on the disk" lab_disk_leader_is node1 1
	lab_expect steady node2
	lab_expect fenced node1 node3
	lab_expect service start:node2
	since=$(lab_now_ns)
	lab_power_off node3
	scene_decides_ahead node1 "$since"
	lab_power_off node1
	lab_require 40 "node2 is alone and has the vote" scene_alone_with_vote node2
	lab_require 60 "node2 serves" lab_service_runs node2
	scene_all_fenced 1,3
	# On a busy machine ipmitool repeats its request. That must not count as a second fencing.
	"$LAB_HOME/bmc-chassis" "$LAB_DIR" node3 set power 1
	lab_timeline "$since" >"$LAB_DIR/timeline"
	lab_expect voting node2
}
