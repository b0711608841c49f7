# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The DC's clock is a minute ahead: failback says so before it bans a node, and --force still moves the service"
LAB_DEVICE=qarb
LAB_DC=node2

lab_pacemaker_start()
{
	echo 60 >"$LAB_DIR/state/clock.node2"
	# The user hacluster may have no access to the build directory.
	lab_in "$1" install "$LAB_BIN/shim_clock.so" /run/
	lab_bg "$1" pacemakerd.out env "LD_PRELOAD=/run/shim_clock.so" "LAB_NODE=$1" pacemakerd -f
}

# answers EXIT-CODE PATTERN OPTION...
answers() { lab_answers node1 "$1" "$2" env "PATH=${LAB_QARBCTL%/*}:$PATH" qarb-crm failback service "${@:3}"; }

scenario()
{
	scene_both_vote
	lab_in node1 crm_resource --resource service --meta --set-parameter resource-stickiness --parameter-value INFINITY
	answers 4 'the clock of node2 is [56][0-9] s ahead.*refused' --to node2
	lab_service_runs node1 || lab_blame failback "a refused failback has moved the service"
	lab_expect service stop:node1 start:node2
	answers 0 'service runs on node2; ' --to node2 --force --timeout=30
}
