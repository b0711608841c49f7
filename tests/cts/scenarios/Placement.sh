# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cluster of a seed goes through check, generate, a death, a split and failback; no service moves or stays down unless qarb-crm has said so, and health is right"
SCENARIO_SECONDS=600
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_SEED=4 # or the name of a template
LAB_CRM=${QARB_SBINDIR:-$LAB_BUILD/release}/qarb-crm

# placement/draw sets these. placement/README.md describes the story.
cib='' wanted='' moved='' moved_state='' aligned='' policy='' format='' leader='' bond='' broken='' fits=yes

scenario_prepare()
{
	local story
	story=$("$LAB_TOP/tests/cts/placement/draw" "$LAB_SEED") || exit 1
	eval "$story"
}

lab_cib() { echo "$cib"; }
lab_settled() { lab_peers_online node1; }

record() { echo "$*" >>"$LAB_DIR/journal"; }
other_than() { lab_node_names | grep -vx "$1" | sed -n 1p; }
cib_version() { lab_in "$1" cibadmin --query --xpath /cib --no-children; }

# The DC is idle, and the CIB has not changed for a second: is_idle NODE
is_idle()
{
	local before
	before=$(cib_version "$1")
	sleep 1
	[[ $before =~ dc-uuid=\"([0-9]+) ]] || return 1
	[[ $(lab_in "$1" crmadmin --timeout 3s --status "node${BASH_REMATCH[1]}" 2>&1) == *S_IDLE* ]] &&
		[[ $(cib_version "$1") == "$before" ]]
}

settle() { lab_require 90 "Pacemaker is idle" is_idle "$1"; }

# The node that has this state file of the agent, or else node1. The default is that of the service that is to fail back.
serving_node()
{
	local node
	for node in $(lab_node_names) node1; do
		! lab_in "$node" test -e "/run/placed.${1:-$moved_state}" || break
	done
	echo "$node"
}

# Run qarb-crm, and set `code` and `said`.
run()
{
	code=0
	said=$(lab_in node1 env "PATH=${LAB_QARBCTL%/*}:$PATH" "$LAB_CRM" "$@" 2>&1) || code=$?
	record exit "$code"
	record "said ${said//$'\n'/$'\n'said }"
}

# In these clusters tie_breaker decides a split, wherever the primary is. A lost node must not hide an outage:
# ask_health NODE
ask_health()
{
	local text
	text=$(lab_in "$1" "$LAB_QARBCTL" health --accept=primary-unweighed,node-down,node-absent,split --output-as=json)
	record health "${text//$'\n'/}"
}

check()
{
	record step check
	run check
}

# Run each printed command, and let Pacemaker act on it.
paste_commands()
{
	local line out
	[[ -z $(lab_missing_programs pcs crm) ]] || lab_fail "pcs or crm is not installed"
	lab_in node1 mkdir -p /var/log/crmsh
	while read -r line; do
		out=$(lab_in node1 sh -c "$line" 2>&1 </dev/null) || lab_blame placement "$line: $out"
		settle node1 </dev/null
	done < <(grep -v '^#' <<<"$said")
}

generate()
{
	local how=--apply
	[[ -z $format ]] || how=--format=$format
	check
	record step generate "$aligned"
	run generate --resource "$aligned" --policy "$policy" "$how"
	[[ -z $format || $code != 0 ]] || paste_commands
	settle node1
}

# The primary that the address follows goes to another node, while its own node stays up.
takeover()
{
	record step takeover "$leader" ip "$bond"
	lab_in node1 crm_resource --quiet --resource "$leader" --ban --promoted --node "$(serving_node "${leader%-clone}.promoted")" >/dev/null
	settle node1
	record step release
	lab_in node1 crm_resource --quiet --resource "$leader" --clear >/dev/null
	settle node1
}

# is_offline OBSERVER NODE
is_offline() { lab_crm "$1" | grep "<node name=\"$2\".* online=\"false\".* unclean=\"false\"" >/dev/null; }

# loss_and_return death|split NODE
loss_and_return()
{
	local node=$2 survivor
	survivor=$(other_than "$node")
	check
	ask_health "$survivor"
	record step "$1" "$node" "fits=$fits"
	if [[ $1 == death ]]; then
		lab_power_off "$node"
	else
		lab_isolate "$node"
	fi
	sleep 6 # corosync needs longer than that
	lab_require 60 "$node is fenced" is_offline "$survivor" "$node"
	settle "$survivor"
	ask_health "$survivor"
	record step return "$node"
	lab_heal
	lab_power_on "$node"
	lab_corosync_start "$node"
	lab_device_start "$node"
	lab_require 40 "$node has the vote again" lab_votes "$node"
	lab_pacemaker_start "$node"
	lab_require 90 "$node is online again" lab_peers_online "$survivor"
	settle "$survivor"
}

# failback NODE [--force]
failback()
{
	record step failback "$moved" "$@"
	run failback "$moved" --timeout 60 --to "$@"
	settle node1
	ask_health node1
	[[ $(lab_in node1 cibadmin --query --scope constraints) != *qarb-failback* ]] || lab_blame placement "failback has left a constraint"
}

play_seed()
{
	local loser=node$LAB_NODES target
	[[ $LAB_TIE == lowest ]] || loser=node1
	generate
	[[ -z $leader ]] || takeover
	loss_and_return death "$(serving_node)"
	loss_and_return split "$loser"
	target=$(other_than "$(serving_node)")
	[[ -z $broken ]] || : >"$LAB_DIR/broken.$broken.$target"
	failback "$target"
	[[ $said != *'use --force'* ]] || failback "$target" --force
}

play_template()
{
	local home
	home=$(serving_node)
	loss_and_return death "$home"
	[[ $(serving_node) != "$home" ]] || lab_blame placement "$moved has moved back by itself"
	failback "$home"
	((code == 0)) || lab_blame placement "failback: ${said##*$'\n'}"
}

scenario()
{
	local faults
	record cluster "fits=$fits" "$wanted"
	scene_bridges
	settle node1
	if [[ -n $policy ]]; then
		play_seed
	else
		play_template
	fi
	faults=$("$LAB_TOP/tests/cts/placement/judge" "$LAB_DIR/journal") || lab_blame placement "$faults"
	[[ -z $faults ]] || echo "  $faults" >>"$LAB_DIR/timeline"
}

# Other scenarios judge the vote.
scenario_audit() { :; }
