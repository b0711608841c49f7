# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="A node is cut off during its failback, once as the source and once as the target, and its fencing is slow: the command writes nothing more, so the survivor's new constraint outlasts the return of that node"
SCENARIO_SECONDS=480
LAB_DEVICE=qarb
LAB_DISK=witness

# shellcheck source=../failback/scenes.sh
. "$LAB_TOP/tests/cts/failback/scenes.sh"

# cut_during_move FROM TO
cut_during_move()
{
	local ban="keep-$1"
	gated_holds "stop.server.$1"
	failback_begins server --to "$2"
	lab_demand 60 failback "the stop begins on $1" gated_is_held "stop.server.$1"
	lab_isolate node1
	failback_ends 40 1 "refused to change the CIB: this partition has no quorum"
	gated_goes_on "stop.server.$1"
	lab_require 40 "node1 is fenced" eval '! lab_running node1 corosync'
	lab_require 60 "the server runs on node2" gated_runs server node2
	lab_configure_live node2 "<constraints><rsc_location id='$ban' rsc='service' node='node1' score='-INFINITY'/></constraints>"
	lab_heal
	scene_returns node1 node2
	[[ $(lab_in node1 cibadmin --query --scope constraints) == *"$ban"* ]] ||
		lab_blame failback "the constraint of node2 is gone"
}

scenario()
{
	scene_both_vote
	lab_in node2 crm_resource --resource fence-node1 --set-parameter pcmk_delay_base --parameter-value 20s >/dev/null
	gated_begin "$(gated_primitive server)" "" server server
	lab_expect steady node2
	lab_expect service stop:node1? start:node2
	lab_expect fenced node1
	cut_during_move node1 node2
	lab_expect fencedagain node1
	cut_during_move node2 node1
}
