# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The cluster of a seed goes through check, generate, a death, a split, failback, and a death after a ban or a failed action; no service moves or stays down unless qarb-crm has said so, and health is right"
SCENARIO_SECONDS=600
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_SEED=4 # or the name of a template
LAB_CRM=${QARB_SBINDIR:-$LAB_BUILD/release}/qarb-crm

# placement/draw sets these. placement/README.md describes the story.
cib='' wanted='' moved='' moved_state='' aligned='' policy='' format='' leader='' bond='' broken='' fits=yes
trouble='' troubled='' troubled_state='' start_is_fatal=''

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

copies_are_confirmed() { [[ $(lab_in "$1" "$LAB_QARBCTL" health --output-as=json) != *"is not confirmed yet"* ]]; }

# In these clusters tie_breaker decides a split, wherever the primary is: ask_health NODE
ask_health()
{
	local text
	lab_wait 60 copies_are_confirmed "$1" || :
	record asking
	text=$(lab_in "$1" "$LAB_QARBCTL" health --accept=primary-unweighed --output-as=json)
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

# Pacemaker repeats a promotion that fails without end. Then the other services have had their time:
# settle_or_repeat NODE
settle_or_repeat()
{
	local failures
	failures=$(count_failures)
	lab_require 90 "Pacemaker is idle, or repeats itself" is_idle_or_repeats "$1" $((failures + 6))
}

count_failures() { grep -c '^agent fail ' "$LAB_DIR/journal" || :; }
is_idle_or_repeats() { is_idle "$1" || (($(count_failures) >= $2)); }

# lose death|split NODE SURVIVOR
lose()
{
	local node=$2 survivor=$3
	ask_health "$survivor"
	record step "$1" "$node" "fits=$fits"
	if [[ $1 == death ]]; then
		lab_power_off "$node"
	else
		lab_isolate "$node"
	fi
	sleep 6 # corosync needs longer than that
	lab_require 60 "$node is fenced" is_offline "$survivor" "$node"
}

# loss_and_return death|split NODE
loss_and_return()
{
	local node=$2 survivor
	survivor=$(other_than "$node")
	check
	lose "$1" "$node" "$survivor"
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

constrain() { lab_in node1 crm_resource --quiet --resource "$troubled" "$@" >/dev/null; }

# A move that fails leaves a failed action in crm_mon: fail_elsewhere NODE
fail_elsewhere()
{
	local node role=()
	[[ $troubled_state != *.promoted ]] || role=(--promoted)
	lab_in node1 crm_attribute --name start-failure-is-fatal --update "$start_is_fatal"
	for node in $(lab_node_names | grep -vx "$1"); do
		: >"$LAB_DIR/broken.${troubled_state%.promoted}.$node${role:+.promote}"
	done
	constrain --ban "${role[@]}" --node "$1"
	settle_or_repeat node1
	constrain --clear
	# Otherwise Pacemaker might never give up the broken node.
	lab_configure_live node1 "<constraints><rsc_location id='back' rsc='$troubled' node='$1' score='INFINITY'
		${role:+role='Promoted'}/></constraints>"
}

# health cannot know of a broken action that Pacemaker has never tried.
repair_untried()
{
	local file id node
	for file in "$LAB_DIR"/broken.*; do
		IFS=. read -r _ id node _ <<<"${file##*/}"
		grep -q "^agent fail $id .* $node\$" "$LAB_DIR/journal" || rm -f "$file"
	done
}

# The node of a service dies, after a ban or a failed action has spoilt its failover.
trouble_and_death()
{
	local node survivor
	node=$(serving_node "$troubled_state")
	survivor=$(other_than "$node")
	record step trouble "$trouble" "$troubled"
	if [[ $trouble == ban ]]; then
		constrain --ban --node "$survivor"
	else
		fail_elsewhere "$node"
	fi
	settle_or_repeat node1
	repair_untried
	[[ $trouble != passing-failure ]] || rm -f "$LAB_DIR"/broken.*
	lose death "$node" "$survivor"
	settle_or_repeat "$survivor"
	ask_health "$survivor"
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
	trouble_and_death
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
