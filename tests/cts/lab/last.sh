# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# Shared by the scenarios in which a node shuts down or returns, and by those of a last node.

# A pair with Pacemaker and fencing, as `qarbctl setup` makes it. Call this where a scenario sets its variables:
# scene_fenced_pair witness|disk
scene_fenced_pair()
{
	LAB_DEVICE=qarb LAB_DISK=faulty LAB_BRIDGE=yes LAB_QARB=$'workload: auto\ncold_start: last'
	[[ $1 == disk ]] || lab_as_set_up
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

# scene_peer_shuts_down STAYER LEAVER
scene_peer_shuts_down()
{
	lab_shut_down "$2"
	lab_demand 15 voting "$1 has quorum alone" lab_has_quorum_alone "$1"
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
