# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Drain is killed at each of its steps, and its target dies at each: the services run afterwards, unless a standby would keep them down too"
SCENARIO_SECONDS=1500
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_SHAPE=role
LAB_CRM=${QARB_SBINDIR:-$LAB_BUILD/release}/qarb-crm

# shellcheck source=../failback/scenes.sh
. "$LAB_TOP/tests/cts/failback/scenes.sh"

# A role with the scores of DRBD. It prefers node1 more than it sticks.
role()
{
	resources+="<clone id='$1-clone'><meta_attributes id='$1-m'><nvpair id='$1-p' name='promotable' value='true'/></meta_attributes>
		<primitive id='$1' class='ocf' provider='qarbtest' type='gated'><instance_attributes id='$1-i'>
		$(for score in starting secondary primary; do echo "<nvpair id='$1-$score' name='$score' value='10000'/>"; done)
		</instance_attributes><operations><op id='$1-m1' name='monitor' interval='2s' role='Promoted'/>
		<op id='$1-m2' name='monitor' interval='3s' role='Unpromoted'/></operations></primitive></clone>"
	constraints+="<rsc_location id='$1-home' rsc='$1-clone' role='Promoted' node='node1' score='5000'/>
		<rsc_location id='$1-next' rsc='$1-clone' role='Promoted' node='node2' score='2000'/>"
	states+=("$1.promoted")
}

# service NAME [ROLE]
service()
{
	resources+=$(gated_primitive "$1")
	states+=("$1")
	if [[ -z ${2:-} ]]; then
		constraints+="<rsc_location id='$1-home' rsc='$1' node='node1' score='5000'/>
			<rsc_location id='$1-next' rsc='$1' node='node2' score='2000'/>"
		return
	fi
	constraints+="<rsc_colocation id='$1-with' rsc='$1' with-rsc='$2-clone' with-rsc-role='Promoted' score='INFINITY'/>
		<rsc_order id='$1-after' first='$2-clone' first-action='promote' then='$1' then-action='start'/>"
}

# `moves` are the steps before the standby is set, and `stops` those after it.
scenario_prepare()
{
	resources='' constraints='' states=() moves=() stops=()
	case $LAB_SHAPE in
	role | three-nodes)
		role db
		service fs db
		moves=(constraints demote.db.node1 promote.db.node2 start.fs.node2) stops=(stop.db.node1)
		;;
	plain)
		service web
		stops=(constraints stop.web.node1 start.web.node2)
		;;
	two-roles)
		role db
		role log
		service web
		moves=(promote.db.node2 demote.log.node1 promote.log.node2) stops=(start.web.node2)
		;;
	*) lab_fail "LAB_SHAPE must be role, plain, two-roles or three-nodes" ;;
	esac
	[[ $LAB_SHAPE != three-nodes ]] || LAB_NODES=3
}

is_idle() { lab_in node1 crm_resource --wait --timeout=2s &>/dev/null; }
in_standby() { [[ $(lab_in node1 crm_standby --node node1 --query --quiet 2>/dev/null) == on ]]; }

# Each service runs exactly once, and on a node that matches: run_on PATTERN
run_on()
{
	local state node holders
	for state in "${states[@]}"; do
		holders=
		for node in $(lab_node_names); do
			! gated_runs "$state" "$node" 2>/dev/null || holders+=$node
		done
		[[ $holders =~ ^($1)$ ]] || return 1
	done
	is_idle
}

drain() { lab_in node1 env "PATH=${LAB_QARBCTL%/*}:$PATH" "$LAB_CRM" drain node1 "$@" >>"$LAB_DIR/log/typed" 2>&1; }

drain_until()
{
	lab_require 90 "node1 serves" run_on node1
	lab_require 40 "node1 can be drained" drain --dry-run
	rm -f "$LAB_DIR"/held.*
	gated_holds "$1"
	FAILBACK_OUT=$LAB_DIR/node1/drain.out
	: >"$FAILBACK_OUT"
	# shellcheck disable=SC2016
	lab_bg node1 drain.out env "PATH=/run/lab/tools:${LAB_QARBCTL%/*}:$PATH" sh -c '"$@"; echo "exit $?"' sh "$LAB_CRM" drain node1
	lab_demand 60 failback "drain reaches the step $1" gated_is_held "$1"
}

end_standby() { lab_in node1 crm_standby --node node1 --delete >/dev/null; }

is_killed_at()
{
	drain_until "$1"
	lab_signal node1 KILL qarb-crm
	gated_goes_on "$1"
	lab_demand 60 failback "the services run after a kill at $1" run_on 'node.'
	lab_demand 40 failback "a repeat after the kill at $1 ends well" drain
	if ! in_standby || ! run_on 'node[23]'; then lab_blame failback "the repeat after the kill at $1 has not drained node1"; fi
	failback_left_nothing
	end_standby
	echo "  killed at $1: the services ran, and a repeat drained node1" >>"$LAB_DIR/timeline"
}

gives_up_at()
{
	drain_until "$1"
	lab_signal node1 TERM qarb-crm
	failback_ends 20 1 'must not reboot yet.*node1 stays in standby'
	gated_goes_on "$1"
	lab_demand 60 failback "the services run after SIGTERM at $1" run_on 'node[23]'
	end_standby
}

node2_returns()
{
	lab_power_on node2
	lab_corosync_start node2
	lab_device_start node2
	lab_require 40 "node2 has the vote again" lab_votes node2
	lab_pacemaker_start node2
	lab_require 90 "all nodes are online" lab_peers_online node1
	lab_in node1 crm_resource --cleanup >/dev/null
}

# A pair whose primary dies after the standby must not go back to the copy that has stopped.
target_dies_at()
{
	local result="the services ran"
	drain_until "$1"
	lab_power_off node2
	gated_goes_on "$1"
	failback_ends 120 "$([[ $LAB_SHAPE == three-nodes && $2 == stop ]] && echo 0 || echo 1)" .
	if [[ $2 == stop && $LAB_SHAPE == *role* ]]; then
		failback_has_said "stays in standby, because it may lack the newest data" || lab_blame failback "no word about the data"
		result="node1 stayed in standby"
		end_standby
	fi
	lab_demand 60 failback "the services run after the death of node2 at $1" run_on 'node[13]'
	failback_left_nothing
	echo "  node2 died at $1: $result" >>"$LAB_DIR/timeline"
	end_standby
	node2_returns
}

node2_is_unclean() { [[ $(lab_in node1 crm_mon -1) == *"node2: UNCLEAN"* ]]; }

# Pacemaker was idle, and drain is about to read the result. node3 will take over.
target_dies_last()
{
	drain_until "${stops[-1]}"
	gated_holds query
	gated_goes_on "${stops[-1]}"
	lab_require 30 "drain reads the result" gated_is_held query
	echo 8 >"$LAB_DIR/fencing-seconds"
	lab_power_off node2
	lab_require 30 "node2 is lost" node2_is_unclean
	gated_goes_on query
	failback_ends 120 0 'run on node3'
	echo "  node2 died after the last step: drain waited for node3" >>"$LAB_DIR/timeline"
}

scenario()
{
	local step
	scene_both_vote
	install -D -t "$LAB_DIR/tools" "$LAB_TOP"/tests/cts/failback/{gate,cibadmin}
	lab_in node1 crm_attribute --type rsc_defaults --name resource-stickiness --update 10
	lab_in node1 crm_attribute --type op_defaults --name timeout --update 120s
	lab_configure_live node1 "<resources>$resources</resources><constraints>$constraints</constraints>"
	for step in "${moves[@]}" "${stops[@]}"; do is_killed_at "$step"; done
	gives_up_at "${stops[-1]}"
	for step in "${moves[@]}"; do target_dies_at "$step" move; done
	for step in "${stops[@]}"; do target_dies_at "$step" stop; done
	[[ $LAB_SHAPE != three-nodes ]] || target_dies_last
}

# Other scenarios judge the vote.
scenario_audit() { :; }
