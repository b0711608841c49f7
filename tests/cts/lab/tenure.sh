# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# Shared by the scenarios of tenure (doc/protocol.md#tenure), and by those of a last node without it.

LAB_PLEDGE=/var/lib/qarb/pledge
# Longer than a term of tenure, the long wait, and the takeover time of an extended lease with rest and grace.
SCENE_BEYOND_LEASE_S=60

# A pair with Pacemaker and fencing, as `qarbctl setup` makes it. Call this where a scenario sets its variables:
# scene_tenure_pair witness|disk
scene_tenure_pair()
{
	LAB_DEVICE=qarb LAB_DISK=faulty LAB_BRIDGE=yes LAB_QARB=$'workload: auto\ncold_start: last'
	[[ $1 == disk ]] || lab_as_set_up
}

# lab_tenure_is NODE true|false
lab_tenure_is() { lab_status "$1" | jq -e --argjson is "$2" 'any(.. | objects; .tenure == $is)' >/dev/null; }

lab_has_pledge() { lab_in "$1" test -s "$LAB_PLEDGE"; }
lab_lacks_pledge() { lab_in "$1" test ! -e "$LAB_PLEDGE"; }

scene_has_tenure() { lab_demand 30 tenure "$1 has tenure" lab_tenure_is "$1" true; }

scene_tenure_ends() { lab_demand 20 tenure "the tenure of $1 ends" lab_tenure_is "$1" false; }

# scene_got_no_tenure NODE SINCE "although what"
scene_got_no_tenure()
{
	if lab_was_logged "$1" "$2" ' tenure-begins ' || ! lab_tenure_is "$1" false; then
		lab_blame tenure "$1 got tenure, although $3"
	fi
}

# Both nodes vote, and know that Pacemaker fences first.
scene_pair_is_ready()
{
	scene_all_may_wait
	scene_bridges
}

# Shut a machine down as systemd does.
lab_shut_down()
{
	lab_in "$1" touch /run/qarb/halting
	lab_cluster_stop "$1"
	lab_power_off "$1"
}

# Start the cluster on a node, which first boots if it is off. Pacemaker starts once the ring has these members, for the
# reason given in lab_cluster_up: lab_start_into NODE MEMBERS
lab_start_into()
{
	local since
	since=$(lab_now_ns)
	lab_power_on "$1"
	lab_corosync_start "$1"
	lab_device_start "$1"
	lab_require 40 "$1 has a ring of $2" lab_was_announced "$1" "$since" " members=$2\$"
	lab_pacemaker_start "$1"
}

# When libquorum first announced a ring that matches, in ms after SINCE: lab_announced_ms NODE SINCE PATTERN
lab_announced_ms()
{
	awk -v since="$2" -v pattern="$3" '
		$1 == "Q" && $2 >= since && $0 ~ pattern { printf "%d\n", ($2 - since) / 1e6; exit }' "$LAB_DIR/samples/$1"
}

lab_was_announced() { [[ -n $(lab_announced_ms "$@") ]]; }

# The node is fenced, and its BMC has switched it on again.
scene_is_rebooted()
{
	lab_require 60 "$1 is fenced" lab_was_fenced "$1"
	lab_require 30 "$1 has booted" lab_booted "$1"
}

# node2 dies and is fenced, so node1 gets tenure by its mark.
scene_tenure_by_mark()
{
	lab_expect fenced node2
	lab_power_off node2
	scene_is_rebooted node2
	scene_has_tenure node1
}

# scene_tenure_by_pledge HEIR LEAVER
scene_tenure_by_pledge()
{
	lab_shut_down "$2"
	lab_demand 15 tenure "$1 has quorum alone" lab_has_quorum_alone "$1"
	scene_has_tenure "$1"
}

# The other node starts and joins the holder, which ends tenure and pledge: scene_rejoins NODE HOLDER
scene_rejoins()
{
	lab_start_into "$1" 1,2
	scene_tenure_ends "$2"
	lab_demand 20 pledge "$1 has no pledge" lab_lacks_pledge "$1"
	lab_require 60 "both nodes are online" lab_peers_online "$1"
}

# The node gets quorum alone in time, and serves: scene_takes_over NODE SINCE SECONDS "what happened at SINCE"
scene_takes_over()
{
	local alone=" quorate=1 .* members=${1#node}\$" ms
	lab_demand $(($3 + 60)) wait "$1 has quorum alone" lab_has_quorum_alone "$1"
	ms=$(lab_announced_ms "$1" "$2" "$alone")
	scene_note "$1 had quorum $ms ms after $4"
	((ms <= $3 * 1000)) || lab_blame wait "$1 had quorum only $ms ms after $4"
	lab_require 60 "$1 serves" lab_service_runs "$1"
}

# Wait until no lease from before SINCE can run any more.
scene_outlast_lease()
{
	local left=$((SCENE_BEYOND_LEASE_S - ($(lab_now_ns) - $1) / 1000000000))
	((left <= 0)) || sleep "$left"
}

# qarbd is killed three times on the last node, which keeps its quorum.
scene_last_is_killed()
{
	local since seconds
	since=$(lab_now_ns)
	for seconds in 0.1 1 3; do
		lab_demand 10 grace "$1 has a grace" scene_has_grace "$1"
		scene_daemon_killed "$1"
		sleep "$seconds"
		LAB_BRIDGE=no lab_device_start "$1"
		lab_stamp "$1" fault voter-alive
		sleep 6
		scene_kept_quorum "$1" "$since" "when its qarbd was dead for $seconds s"
	done
}

# The last node stands still three times, and keeps its quorum.
scene_last_pauses()
{
	local since seconds
	since=$(lab_now_ns)
	for seconds in 1.5 2.5 4; do
		lab_freeze "$1"
		sleep "$seconds"
		lab_thaw "$1"
		sleep 3
		scene_kept_quorum "$1" "$since" "in a pause of $seconds s"
	done
}

# node1 has tenure, and has just lost its arbiter for good. Nothing that happens to its qarbd costs it the quorum.
scene_holder_needs_no_arbiter()
{
	local since
	since=$(lab_now_ns)
	scene_last_is_killed node1
	scene_kill node1 qarbd-decider
	sleep 3
	lab_in node1 touch /run/qarb/restarting
	LAB_BRIDGE=no scene_restart node1 TERM 0
	sleep 5
	scene_kept_quorum node1 "$since" "in a restart of qarbd"
	lab_reload "nothing"
	sleep 1
	lab_demand 10 grace "node1 has a grace after the reload" scene_has_grace node1
	sleep 1
	scene_last_pauses node1
	scene_outlast_lease "$since"
	scene_kept_quorum node1 "$since" "without its arbiter"
	scene_has_tenure node1
}

# node1 wins a split, and node2 reboots behind the cut. Then a command takes the arbiter from node1 for good.
scene_winner_loses_arbiter()
{
	scene_pair_is_ready
	scene_split node1 node2
	scene_is_rebooted node2
	lab_expect novote node2
	lab_start_into node2 2
	scene_has_tenure node1
	"$@"
	sleep "$SCENE_BEYOND_LEASE_S"
	lab_expect voting node1
}

# A restore has erased what bound node2, and node1 is cut off from everything. Both nodes then have quorum, which is the
# limit of tenure. Pacemaker must fence node1 before it starts the service. Such a scenario leaves out the audit
# "overlap".
scene_only_fencing_separates()
{
	local since
	lab_expect fenced node1
	lab_expect service start:node2
	lab_service_runs node1 || lab_blame service "node1 does not serve"
	since=$(lab_now_ns)
	lab_start_into node2 2
	scene_takes_over node2 "$since" 90 "its start"
	scene_kept_quorum node1 "$since" "before it was fenced"
}
