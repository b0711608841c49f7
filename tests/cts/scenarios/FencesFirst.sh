# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The fact that Pacemaker fences first outlasts restarts, follows the CIB without a bridge, and is known before Pacemaker starts"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

status_has() { lab_in node2 "$LAB_QARBCTL" status --quick | grep -x "Pacemaker fences first: $1" >/dev/null; }

# The events of node2's present decider that match a pattern.
events()
{
	lab_in node2 cat "$(lab_in node2 "$LAB_QARBCTL" trace | grep -o '/run/qarb/trace-[^ ]*txt')" | grep -E " ($1) "
}

decider_has_fact() { [[ $(events bridge | tail -n 1) == *' fences_first'* ]]; }
decider_lacks_fact() { [[ $(events bridge | tail -n 1) == *' nodes=0' ]]; }

require_fact_since_start()
{
	lab_require 10 "status shows the fact $1" status_has yes
	[[ $(events 'bridge|publication' | sed -n 1p) == *' fences_first'* ]] ||
		lab_fail "the decider began without the fact $1"
	[[ $(events bridge | grep -vc fences_first) == 0 ]] || lab_fail "the decider lost the fact $1"
}

scenario()
{
	scene_both_vote
	scene_bridges
	lab_expect steady node1
	lab_fault_signal node2 KILL qarb-fence-bridge
	require_fact_since_start "without the bridge"
	scene_kill node2 qarbd-service
	lab_require 10 "the new service shows the fact" status_has yes
	[[ $(events bridge | grep -vc fences_first) == 0 ]] || lab_fail "the new service withdrew the fact"

	lab_in node1 crm_attribute --name startup-fencing --update false
	lab_require 5 "status gives the reason" status_has "no, startup-fencing is false"
	lab_require 5 "the decider has lost the fact" decider_lacks_fact
	lab_in node1 crm_attribute --name startup-fencing --update true
	lab_require 5 "the decider has the fact again" decider_has_fact

	lab_cluster_stop node2
	lab_corosync_start node2
	lab_device_start node2
	lab_require 20 "node2 has the vote again" lab_votes node2
	require_fact_since_start "before Pacemaker starts"
	[[ $(lab_status node2 | jq .fences_first) == true ]] || lab_fail "JSON lacks the fact"
	lab_pacemaker_start node2
	lab_require 40 "both nodes are online" lab_peers_online node1
	lab_expect voting node1 node2
}
