# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Shared by several scenarios: two nodes, one disk, and qarbd on both nodes.

# Both nodes have the device's vote.
scene_both_vote()
{
	lab_expect voted node1 node2
	lab_require 20 "node1 has the vote" lab_votes node1
	lab_require 20 "node2 has the vote" lab_votes node2
}

lab_health_says()
{
	LAB_HEALTH=$(lab_in "$1" "$(lab_program "$1" qarbctl)" health) || return
	[[ $(tr -s ' \n' ' ' <<<"$LAB_HEALTH") =~ $2 ]]
}

# `qarbctl health`, as one line with single blanks, soon matches: scene_health PATTERN NODE...
scene_health()
{
	local n
	for n in "${@:2}"; do
		lab_demand 30 reported "health on $n says '$1'" lab_health_says "$n" "$1"
		printf '%s# qarbctl health\n%s\n' "$n" "$LAB_HEALTH" >>"$LAB_DIR/log/typed"
	done
}

# The audits of labaudit, for a scenario that judges some things itself: scene_audit_except 'AUDIT|AUDIT'
# "AUDIT: FIRST WORDS" leaves out only that failure.
scene_audit_except()
{
	local said
	said=$("$LAB_BIN/labaudit" "$LAB_DIR" 2>&1 | grep -v -E "^FAIL ($1)[:, ]")
	grep -v '^audits ' <<<"$said"
	grep -q '^audits ' <<<"$said" && ! grep -q '^FAIL ' <<<"$said"
}

lab_reports_fences_first() { lab_status "$1" | jq -e --argjson is "$2" 'any(.. | objects; .fences_first == $is)' >/dev/null; }

# scene_fences_first NODE true|false
scene_fences_first() { lab_demand 10 reported "status on $1 has fences_first: $2" lab_reports_fences_first "$@"; }

# libquorum has announced no loss since then. Unlike the audit "steady", this allows a frozen sampler:
# scene_kept_quorum NODE SINCE "when"
scene_kept_quorum()
{
	awk -v since="$2" '$2 >= since && /^(L |Q .* quorate=0)/ { exit 1 }' "$LAB_DIR/samples/$1" ||
		lab_blame steady "$1 lost quorum $3"
}

# node2 loses power, is fenced and stays without a cluster, so node1 is the sole survivor.
scene_sole()
{
	scene_both_vote
	lab_expect steady node1
	lab_expect fenced node2
	lab_power_off node2
	lab_require 40 "node2 is fenced" lab_was_fenced node2
	lab_require 40 "node1 is alone and has the vote" scene_alone_with_vote node1
	sleep 1
}

# node3 of three loses power and is fenced, so node1 and node2 share a lease.
scene_two_of_three()
{
	scene_all_vote
	lab_expect fenced node3
	lab_power_off node3
	lab_require 40 "node3 is fenced" lab_was_fenced node3
	lab_require 40 "node1 and node2 have a ring" lab_members_are node1 1,2
	sleep 4
}

# libquorum has announced no loss of quorum: scene_quorum_stayed NODE SINCE
scene_quorum_stayed()
{
	awk -v since="$2" '$1 == "Q" && $2 >= since && /quorate=0/ { exit 1 }' "$LAB_DIR/samples/$1" ||
		lab_blame steady "libquorum on $1 has announced a loss of quorum"
}

# The number that a key of quorum.device has in a node's cmap: scene_device_ms NODE KEY
scene_device_ms() { lab_in "$1" corosync-cmapctl -g "quorum.device.$2" | sed 's/.*= //'; }

scene_has_grace() { [[ $(scene_device_ms "$1" timeout) -gt $LAB_TIMEOUT ]]; }

scene_has_long_wait() { [[ $(scene_device_ms "$1" sync_timeout) -ge 30000 ]]; }

# All nodes have the vote, and know that Pacemaker fences first.
scene_all_may_wait()
{
	local n
	scene_all_vote
	for n in $(lab_node_names); do
		lab_demand 20 wait "$n has the long wait" scene_has_long_wait "$n"
	done
}

# node1 serves, and lacks the witness. A command takes node2 away, and the witness is back a second after the new ring.
scene_peer_leaves_in_outage()
{
	local rings
	scene_all_may_wait
	rings=$(lab_corosync_lines node1 'A new membership')
	lab_expect steady node1
	lab_isolate witness
	sleep 2
	"$@"
	lab_corosync_await node1 'A new membership' "$rings"
	sleep 1
	lab_heal
	lab_demand 30 voting "node1 has synchronised its own ring" lab_ring_is_active node1 1
	lab_expect voting node1
}

# The only switch is away for 8 s. The nodes reach the witness 1 s before they reach each other.
scene_switch_reboots()
{
	local ids
	mapfile -t ids < <(seq "$LAB_NODES")
	scene_all_may_wait
	lab_expect steady "${ids[@]/#/node}"
	lab_split "${ids[@]}" "$(lab_id_of witness)"
	sleep 7
	lab_split "${ids[@]}"
	sleep 1
	lab_heal
	lab_demand 30 voting "the nodes are one ring again" lab_ring_is_active node1 "$(seq -s , "$LAB_NODES")"
	scene_all_vote
	lab_expect voting "${ids[@]/#/node}"
}

# End qarbd with a signal, and start it again some seconds later: scene_restart NODE SIGNAL SECONDS
scene_restart()
{
	lab_fault_signal "$1" "$2" qarbd
	lab_require 20 "qarbd on $1 ends" lab_not_running "$1" qarbd
	sleep "$3"
	lab_device_start "$1"
}

scene_alone_with_vote()
{
	lab_members_are "$1" "${1#node}" && lab_votes "$1" && lab_is_quorate "$1"
}

# Has the process of that name been replaced? scene_renewed NODE NAME OLD-PIDS
scene_renewed()
{
	local now
	now=$(lab_pids_of "$1" "$2")
	[[ -n $now && $now != "$3" ]]
}

# Kill a process of qarbd. The supervisor restarts it.
scene_kill()
{
	local node=$1 name=$2 old
	old=$(lab_pids_of "$node" "$name")
	lab_fault_signal "$node" KILL "$name"
	lab_demand 10 respawn "$name on $node was started again" scene_renewed "$node" "$name" "$old"
}

# Stop only this process of qarbd. The supervisor replaces it: scene_hang NODE NAME
scene_hang()
{
	local old
	old=$(lab_pids_of "$1" "$2")
	lab_stamp "$1" fault signal STOP "$2"
	lab_signal "$1" STOP "$2"
	lab_demand 10 respawn "$2 on $1 was replaced" scene_renewed "$1" "$2" "$old"
	[[ $2 != qarbd-voter ]] || lab_stamp "$1" fault voter-alive
	lab_demand 10 respawn "$1 has logged why" scene_logged "$1" "process=$2 pid=$old hangs"
}

# Stop a process of qarbd for some seconds, and continue it.
scene_stop()
{
	lab_fault_signal "$1" STOP "$2"
	sleep "$3"
	lab_fault_signal "$1" CONT "$2"
}

# Restart a daemon whose supervisor is gone, like the service manager does.
scene_supervisor_killed()
{
	local p
	lab_stamp "$1" fault voter-dead
	lab_fault_signal "$1" KILL qarbd
	for p in qarbd-decider qarbd-voter qarbd-disk0 qarbd-service; do
		lab_require 10 "$p on $1 ends without its supervisor" lab_not_running "$1" "$p"
	done
	lab_require 10 "$1 has no vote without qarbd" lab_votes_not "$1"
	sleep 1
	lab_device_start "$1"
	lab_require 20 "$1 has the vote again" lab_votes "$1"
	lab_stamp "$1" fault voter-alive
}

# node1 is alone. Each process that its vote needs hangs in turn.
scene_sole_hangs()
{
	local name
	lab_expect casting node1
	for name in decider voter disk0; do
		scene_hang node1 "qarbd-$name"
		sleep 2
	done
	lab_expect voting node1
}

scene_service_stopped() { ! lab_service_runs "$1"; }

# The node with the service loses power. The other one keeps its quorum, fences it and takes the service over.
# An additional fault at the same moment is a command: scene_serving_node_dies [COMMAND...]
scene_serving_node_dies()
{
	scene_both_vote
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	"$@"
	lab_power_off node1
	lab_require 30 "node2 serves" lab_service_runs node2
	lab_require 10 "node1 has power again" lab_has_power node1
	lab_expect voting node2
}

# node2 orders node1 to reboot.
scene_poison()
{
	lab_stamp node1 fault poison
	lab_in node2 "$LAB_QARBCTL" poison node1 >>"$LAB_DIR/log/poison.log" 2>&1 ||
		lab_fail "no poison: $(tail -n 1 "$LAB_DIR/log/poison.log")"
}

# The node with the service reads its poison. It ends itself and is fenced, and the other node takes the service
# over.
scene_poison_obeyed()
{
	scene_both_vote
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	scene_poison
	lab_require 15 "node1 ends itself" lab_ended_by_itself node1
	lab_require 40 "node1 is fenced by Pacemaker" lab_was_fenced node1
	lab_require 40 "node2 serves" lab_service_runs node2
	lab_expect voting node2
}

# The cable between the nodes is cut in both directions. The winner keeps its quorum, and the loser is fenced.
# An additional fault at the same moment is a command: scene_split WINNER LOSER [COMMAND...]
scene_split()
{
	local winner=$1 loser=$2
	scene_both_vote
	lab_expect steady "$winner"
	lab_expect fenced "$loser"
	"${@:3}"
	lab_cut node1 node2
	lab_require 40 "$loser is fenced" lab_was_fenced "$loser"
	lab_require 20 "$winner has the vote" scene_alone_with_vote "$winner"
	sleep 2
	lab_expect voting "$winner"
}

# The number of lines about a fact in a node's logs: scene_log_lines NODE PATTERN
scene_log_lines()
{
	grep -h -i -E -c "$2" "$LAB_DIR/$1/log/syslog" || :
}

scene_logged() { (($(scene_log_lines "$1" "$2") > 0)); }

# Does the node's slot on the disk publish these times? scene_slot_has NODE hold|poll|d|interval MS
scene_slot_has()
{
	[[ $(lab_in "$1" "$LAB_QARBCTL" disk dump --output-as=json "$LAB_DISK_NODE" |
		jq "first(.. | objects | select(.node? == ${1#node} and has(\"timings_ms\")) |
			.timings_ms.$2)") == "$3" ]]
}

# Set other times on all nodes: scene_times DEAD_MS TIMEOUT SYNC_TIMEOUT
# shellcheck disable=SC2034
scene_times()
{
	LAB_DEAD_MS=$1 LAB_TIMEOUT=$2 LAB_SYNC_TIMEOUT=$3
	lab_reload "dead_ms $1"
}

scene_worker_hangs()
{
	local pid
	for pid in $(lab_pids_of "$1" qarbd-disk0); do
		[[ $(lab_in "$1" sed 's/.*) //; s/ .*//' "/proc/$pid/stat" 2>/dev/null) != D ]] || return 0
	done
	return 1
}

# The disks of these nodes are repaired after this time, and both nodes vote.
scene_disks_back()
{
	local n
	sleep "$1"
	shift
	for n in "$@"; do
		lab_disk_repair "$n"
	done
	for n in "$@"; do
		lab_require 30 "$n has the vote again" lab_votes "$n"
	done
	lab_expect voting node1 node2
}

# The paths of these nodes hang for this time, with their workers in D state. On request their deciders are
# killed in the meantime. Both nodes are in one ring, which is quorate without the device.
scene_disk_stall()
{
	local seconds=$1 kill=$2 n
	shift 2
	scene_both_vote
	lab_expect steady node1 node2
	[[ $* == *node2* ]] || lab_expect casting node2
	for n in "$@"; do
		lab_disk_stall "$n"
	done
	for n in "$@"; do
		lab_demand 5 novote "$n has no vote without its disk" lab_votes_not "$n"
		lab_require 5 "the worker on $n is in D state" scene_worker_hangs "$n"
		[[ $kill == no ]] || scene_kill "$n" qarbd-decider
	done
	scene_disks_back "$seconds" "$@"
}

scene_times_are_longer() { lab_status "$1" | jq -e '.slow_round_ms > 0' >/dev/null; }

# The paths of these nodes become too slow for the short lease.
scene_times_follow_disk()
{
	local n
	for n in "$@"; do
		lab_disk_slow "$n" 300
	done
	for n in "$@"; do
		lab_require 20 "$n has lengthened its times" scene_times_are_longer "$n"
	done
}

# For this time the paths of these nodes answer every request with an error.
scene_disk_error()
{
	local seconds=$1 n
	shift
	scene_both_vote
	lab_expect steady node1 node2
	[[ $* == *node2* ]] || lab_expect casting node2
	for n in "$@"; do
		lab_disk_fail "$n"
	done
	for n in "$@"; do
		lab_demand 5 novote "$n has no vote without its disk" lab_votes_not "$n"
	done
	scene_disks_back "$seconds" "$@"
}

# A signal ends corosync on node2. corosync is restarted while qarbd goes on.
scene_restart_corosync()
{
	scene_both_vote
	lab_expect steady node1
	lab_fault_signal node2 "$1" corosync
	lab_require 20 "corosync on node2 ends" lab_not_running node2 corosync
	lab_require 30 "node1 is alone and has the vote" scene_alone_with_vote node1
	sleep 2
	lab_corosync_start node2
	lab_expect voted node2
	lab_require 40 "node2 is in the ring again" lab_members_are node1 1,2
	lab_require 20 "node2 has the vote again" lab_votes node2
	sleep 2
	lab_expect voting node1 node2
}

# ---- the loop of the deciding process. shim_loop.so must be preloaded, and writes /var/log/loop

SCENE_LOOP_GAP_MS=250 # of a loop that waits for nothing, on a busy machine

# The longest pause of a node's loop between two times: scene_loop_gap_ms NODE FROM-NS TO-NS
scene_loop_gap_ms()
{
	awk -v from="$2" -v to="$3" '
		$1 + 0 >= from + 0 && $1 + 0 <= to + 0 {
			n++
			for (i = 2; i <= 3; i++)
				if ($i + 0 > worst)
					worst = $i + 0
		}
		END {
			if (n)
				printf "%.1f\n", worst / 1000
			else
				print "-"
		}' "$LAB_DIR/$1/log/loop"
}

# If this machine stands still, both loops pause: scene_loop_judge WHEN NODE1-MS NODE2-MS
scene_loop_judge()
{
	[[ $2 != - && $3 != - ]] || lab_fail "$1: the loops were not sampled"
	awk -v g="$2" -v o="$3" -v most="$SCENE_LOOP_GAP_MS" \
		'BEGIN { exit !(g + 0 <= most + 0 || g + 0 <= 2 * o) }' ||
		lab_blame loop "$1: node1's deciding process was held up for $2 ms"
}

# node1's loop did not pause since FROM-NS: scene_loop_kept WHEN FROM-NS
scene_loop_kept()
{
	local to
	to=$(lab_now_ns)
	scene_loop_judge "$1" "$(scene_loop_gap_ms node1 "$2" "$to")" "$(scene_loop_gap_ms node2 "$2" "$to")"
}

# `disk probe` measures a node's path for 8 s. A read takes at least this many ms, even on average:
# scene_probe_sees NODE MS
scene_probe_sees()
{
	local said
	said=$(lab_in "$1" "$LAB_QARBCTL" disk probe --seconds 8 --output-as=json "$LAB_DISK_NODE") ||
		lab_fail "disk probe on $1: exit $?"
	jq -e --argjson ms "$2" '.read.count > 10 and .read.mean_us >= $ms * 1000 and
		.read.worst_us >= .read.mean_us' <<<"$said" >/dev/null ||
		lab_blame probe "disk probe on $1 does not see $2 ms: $said"
}

# A clone of node1. Everything but its address is a copy. Its samples call it node 3, so that the audits can judge it.
scene_clone_node1()
{
	LAB_ID_BASE=-2 lab_power_on node3
	lab_in node1 tar -C / -c etc/qarb var/lib/qarb | lab_in node3 tar -C / -x
	sed "s/ring0_addr: $(lab_addr node1)\$/ring0_addr: $(lab_addr node3)/" "$LAB_DIR/corosync.conf" |
		lab_in node3 sh -c 'cat >/etc/corosync/corosync.conf'
}

# ---- cold starts

# A node starts alone, and cold_start keeps the vote from it. Without that key it would have the vote by the end.
scene_starts_in_vain()
{
	lab_cluster_start "$1"
	lab_expect novote "$1"
	lab_demand 45 novote "status on $1 names cold_start" scene_waits_for_others "$1"
	sleep $((4 * LAB_DEAD_MS / 1000))
	lab_expect mayvote "$1"
}

# The first half of `pcs cluster stop --all`. The service does not move.
scene_all_pacemakers_stop()
{
	local n
	scene_bridges
	sleep $((2 + LAB_DEAD_MS / 1000)) # the idle nodes see which node serves
	lab_expect service "stop:$LAB_SERVICE_NODE"
	for n in $(lab_node_names); do
		[[ $n == "$LAB_SERVICE_NODE" ]] || lab_pacemaker_stop "$n"
	done
	lab_pacemaker_stop "$LAB_SERVICE_NODE"
}

scene_server_starts_alone()
{
	LAB_PACEMAKER=no lab_cluster_start "$LAB_SERVICE_NODE"
	lab_demand 25 voting "the node that served has the vote alone" scene_alone_with_vote "$LAB_SERVICE_NODE"
	lab_expect voting "$LAB_SERVICE_NODE"
}

scene_waits_for_others() { lab_status "$1" | jq -e '.attention | any(.id == "cold-start")' >/dev/null; }

# One of two nodes loses power, and the other one keeps its quorum: scene_survives SURVIVOR VICTIM
scene_survives()
{
	lab_expect steady "$1"
	sleep 2
	lab_power_off "$2"
	lab_require 30 "$1 has its own ring" lab_ring_is_active "$1" "${1#node}"
	sleep 1
}
