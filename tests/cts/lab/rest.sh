# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# A cluster with a witness as `qarbctl setup` makes it: its rest, and an upload that fills its line.

# The settings of `setup` for LAB_NODES nodes. Call this where a scenario sets its variables.
lab_as_set_up()
{
	LAB_DEVICE=qarb LAB_DISK=witness LAB_TOKEN=3000 LAB_REST_MS=12000 LAB_UNCHANGED=5
	LAB_DEAD_MS=$(((LAB_TOKEN + 650 * (LAB_NODES - 2)) * 3 / 4))
	LAB_DEAD_MS=$((LAB_DEAD_MS - LAB_DEAD_MS % 10))
	LAB_TIMEOUT=$((LAB_DEAD_MS / 2)) LAB_SYNC_TIMEOUT=$LAB_DEAD_MS
}

lab_rest_state() { lab_status "$1" | jq -r 'first(.. | .rest? // empty)'; }

lab_rest_is() { [[ $(lab_rest_state "$1") == "$2" ]]; }

# These nodes have the vote. If the cluster has rest_ms, they also rest: scene_asleep NODE...
# A node that was alone rests only when the takeover time of its long lease has passed.
scene_asleep()
{
	local n
	lab_expect voted "$@"
	for n in "$@"; do
		lab_require 20 "$n has the vote" lab_votes "$n"
		[[ ${LAB_REST_MS:-0} == 0 ]] || lab_demand 70 rest "$n rests" lab_rest_is "$n" resting
	done
}

# The name of the machine with the witness or the qnetd.
lab_third_machine() { if [[ $LAB_DEVICE == net ]]; then echo qnetd; else echo witness; fi; }

# From this moment on, every packet to the third machine waits for 1.2 s in the queue of a slow line. A new TCP connection
# needs several seconds to fill such a queue, and then its length swings. So five connections without window scaling
# first open their windows of 64 KiB, and then the line turns slow.
LAB_LINE_KBIT=2000
lab_upload_begin()
{
	local third to i
	third=$(lab_third_machine)
	to=$(lab_addr "$third")
	lab_bg "$third" upload.out socat -u TCP-LISTEN:9000,reuseaddr,fork /dev/null
	lab_switch sh -e -c "echo 0 >/proc/sys/net/ipv4/tcp_window_scaling
		ip addr replace 10.77.0.250/24 dev br0
		ip route replace $to dev br0 initcwnd 50 congctl cubic"
	lab_require 5 "the upload has a receiver" lab_upload_has "$third" listening 1
	LAB_UPLOADS=''
	for i in {1..5}; do
		lab_spawn "upload$i.log" nsenter -t "$(<"$LAB_DIR/state/switch")" -n socat -u /dev/zero "TCP:$to:9000"
		LAB_UPLOADS+=" $LAB_SPAWNED"
	done
	lab_require 10 "the upload runs" lab_upload_has "$third" established 5
	lab_line qdisc replace root tbf rate "${LAB_LINE_KBIT}kbit" burst 4k latency 1500ms ||
		lab_skip "needs the queueing discipline tbf"
	lab_stamp lab fault upload begin
}

# Run tc for the line to the third machine: lab_line OBJECT COMMAND ARGUMENT...
lab_line() { lab_switch tc -s -j "$1" "$2" dev "p$(lab_id_of "$(lab_third_machine)")" "${@:3}"; }

lab_upload_has() { [[ $(lab_in "$1" ss -Htn state "$2" 'sport = :9000' | wc -l) == "$3" ]]; }

# How long a packet waits now, in ms.
lab_upload_queue_ms() { lab_line qdisc show | jq ".[0].backlog * 8 / $LAB_LINE_KBIT | floor"; }

lab_upload_fills_queue() { (($(lab_upload_queue_ms) >= 1100)); }

lab_upload_end()
{
	local pid
	for pid in $LAB_UPLOADS; do
		lab_kill_pid "$pid"
	done
	lab_line qdisc del root
	lab_stamp lab fault upload end
}

# ---- a pair without Pacemaker

# Call this where a scenario sets its variables: scene_quiet_pair resting|awake
scene_quiet_pair()
{
	lab_as_set_up
	LAB_PACEMAKER=no LAB_FENCING=no LAB_SAMPLE_MS=35 LAB_WAIT_STEP=0.4
	[[ $1 == resting ]] || LAB_REST_MS='' LAB_UNCHANGED=''
}

scene_note() { echo "  $*" >>"$LAB_DIR/timeline"; }

# Has corosync announced a new ring of this node alone as quorate? lab_is_quorate_alone NODE SINCE
# out: LAB_ALONE_MS, how long after SINCE; LAB_INQUORATE_MS, for how long it had no quorum meanwhile.
lab_is_quorate_alone()
{
	read -r LAB_ALONE_MS LAB_INQUORATE_MS < <(awk -v since="$2" -v alone=" members=${1#node}( |$)" '
		$2 < since { next }
		$1 == "N" && $0 ~ alone { ring = 1 }
		$1 == "Q" && /quorate=0/ && !lost { lost = $2 }
		$1 == "Q" && /quorate=1/ && ring {
			printf "%d %d\n", ($2 - since) / 1e6, lost ? ($2 - lost) / 1e6 : 0
			exit
		}' "$LAB_DIR/samples/$1")
}

# A command takes the other node away, and this one goes on alone: scene_goes_on NODE SECONDS COMMAND...
scene_goes_on()
{
	local since
	since=$(lab_now_ns)
	"${@:3}"
	lab_demand 90 back "$1 has quorum alone" lab_is_quorate_alone "$1" "$since"
	scene_note "$1 had the vote alone after $LAB_ALONE_MS ms, and no quorum for $LAB_INQUORATE_MS ms"
	((LAB_ALONE_MS <= $2 * 1000)) || lab_blame back "$1 had the vote alone only after $LAB_ALONE_MS ms"
	sleep 5
	lab_demand 1 voting "$1 still has the vote" lab_votes "$1"
}

# The upload has run for so many seconds, and both nodes have had the vote all the time.
scene_upload()
{
	scene_asleep node1 node2
	lab_expect casting node1 node2
	lab_upload_begin
	sleep "$1"
	lab_require 5 "the upload has filled the queue" lab_upload_fills_queue
	scene_note "after $1 s of the upload, the queue was $(lab_upload_queue_ms) ms long"
	lab_expect maycease node1 node2
}

# scene_upload_stop SECONDS-OF-UPLOAD LEAVING STAYING
scene_upload_stop()
{
	lab_expect steady "$3"
	scene_upload "$1"
	scene_goes_on "$3" 60 lab_cluster_stop "$2"
}

# The node that leads dies, because that takes longest.
scene_upload_death()
{
	local victim=node1 survivor=node2
	scene_upload 30
	[[ $LAB_DEVICE == net || $(lab_disk_leader node1) == 1 ]] || victim=node2 survivor=node1
	lab_expect steady "$survivor"
	scene_goes_on "$survivor" 20 lab_power_off "$victim"
}

# Needs LAB_TIE=highest.
scene_upload_split()
{
	lab_expect steady node2
	scene_upload 30
	scene_goes_on node2 30 lab_cut node1 node2
	lab_demand 1 novote "node1 has no quorum" lab_not_quorate node1
}

# How often node1 had decided before Corosync formed the next ring. Such a failover is as fast as totem.
scene_decided_ahead() { grep -c ' next-ring-decided ' "$LAB_DIR/node1/log/syslog" || :; }

scene_upload_ends()
{
	local before
	scene_asleep node1 node2
	lab_expect steady node1
	scene_upload 30
	lab_expect casting node1 node2
	lab_upload_end
	sleep 120
	lab_demand 1 back "sync_timeout is as configured" lab_counted_times_are node1 "$LAB_SYNC_TIMEOUT"
	scene_asleep node1 node2
	lab_expect maycease node1 node2
	before=$(scene_decided_ahead)
	scene_goes_on node1 20 lab_power_off node2
	(($(scene_decided_ahead) > before)) || lab_blame back "after the upload, Corosync had to wait for the decision"
}
