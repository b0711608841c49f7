# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The witness and the serving node die: qarbctl alone ends the long wait, and the idle node never loses quorum"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_BRIDGE=yes
LAB_QARB="cold_start: last"
LAB_SERVICE_NODE=node2

scenario()
{
	local since
	scene_all_may_wait
	scene_bridges
	lab_expect service start:node1
	since=$(lab_now_ns)
	lab_expect fenced node2
	lab_witness_end TERM
	lab_power_off node2
	scene_health "next: corosync and Pacemaker wait for the arbiter.* run 'qarbctl alone --others-are-off'" node1
	lab_answers node1 0 'This node has quorum' "$LAB_QARBCTL" alone --others-are-off --yes
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	sleep 20
	scene_kept_quorum node1 "$since" "despite qarbctl alone"
}
