# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
#
# One measurement of tests/bench/witness, run as a scenario. It appends lines "ROW KEY VALUE" to LAB_FIGURES.
SCENARIO_TEXT="one measurement of the witness benchmark"
LAB_MEASURE=cost        # cost | idle | failovers: a real pair; many | scale: the load generator
LAB_ROW=row
LAB_FIGURES=/dev/stdout
LAB_SECONDS=300
LAB_FAILOVERS=10
LAB_CLUSTERS=200
LAB_ROUND_TRIP=0        # ms between the nodes and the witness
LAB_LOSS=0              # of 1000 frames, in each direction
LAB_WRITE_MS=0          # of the witness's storage

LAB_DEVICE=qarb LAB_DISK=witness LAB_PACEMAKER=no LAB_FENCING=no LAB_START_NODES=none
LAB_WITNESS_MB=600      # a smaller ext4 has blocks of 1 KiB
LAB_SAMPLE_MS=50        # libquorum and the log report each loss, however short

# shellcheck source=tests/bench/common.sh
. "$LAB_TOP/tests/bench/common.sh"

figure() { echo "${3:-$LAB_ROW} $1 $2" >>"$LAB_FIGURES"; }

# The report judges the figures. A lost vote is a result here, and not a failed audit.
scenario_audit() { :; }

scenario_prepare()
{
	[[ $LAB_DEVICE == qarb ]] || LAB_DISK=plain
	# This cable also carries single frames. A veth pair would count a burst of them as one.
	[[ $LAB_MEASURE == many || $LAB_MEASURE == scale ]] || LAB_WITNESS_CABLE=slow
	[[ $LAB_WITNESS_CABLE == slow ]] || LAB_SAMPLER=no
}

scenario() { "measure_$LAB_MEASURE"; }

# ---- the third machine

server() { [[ $LAB_DEVICE == qarb ]] && echo witness || echo qnetd; }

# Its counters: ns now, bytes on the wire, flushes, bytes written, ns of CPU, KiB of resident memory.
counters()
{
	local pid flushes=0 written=0
	pid=$(bench_processes "$(server)" | awk '$2 ~ /^(qarb-witness|corosync-qnetd)$/ { print $1 }')
	[[ -n $pid ]] || lab_fail "the $(server) has ended"
	[[ $LAB_DEVICE != qarb ]] || read -r flushes written < <(awk '{ printf "%.0f %.0f\n", $16, $7 * 512 }' \
		"/sys/class/block/$(basename "$(<"$LAB_DIR/disk/witness.dev")")/stat")
	echo "$(lab_now_ns)" "$(awk '$1 == "eth0:" { printf "%.0f", $2 + $10 }' "/proc/$pid/net/dev")" \
		"$flushes" "$written" "$(bench_cpu_ns <(echo "$pid server") server)" \
		"$(awk '$1 == "VmRSS:" { print $2 }' "/proc/$pid/status")"
}

# Record what the third machine uses in some seconds: watch_server SECONDS [ROW]
watch_server()
{
	local before after i keys=(ns wire flushes written cpu_ns)
	read -r -a before <<<"$(counters)"
	sleep "$1"
	read -r -a after <<<"$(counters)"
	((${#before[@]} == 6 && ${#after[@]} == 6)) || lab_fail "no counters of the $(server)"
	for i in "${!keys[@]}"; do
		figure "${keys[i]}" $((after[i] - before[i])) "${2:-}"
	done
	figure rss_kib "${after[5]}" "${2:-}"
}

# Let the writes of the start reach the storage, so that they do not count as those of an idle cluster.
settle()
{
	sleep $((LAB_SECONDS < 60 ? 3 : 15))
	[[ $LAB_DEVICE != qarb ]] || lab_in witness sync -f "$LAB_WITNESS_STATE"
}

# Move the witness's filesystem to a block device whose writes take LAB_WRITE_MS each, and measure that device.
# With "serial" it does one request at a time. Flushes cost no more time: slow_storage [serial]
slow_storage()
{
	local path=$LAB_DIR/disk/witness test=$LAB_WITNESS_STATE/lost+found/test filters=(--filter=delay)
	local writers=1 count from
	[[ -c /dev/fuse ]] || lab_skip "needs /dev/fuse, for slow storage"
	[[ -z ${1:-} ]] || filters=(--filter=noparallel --filter=delay) writers=4
	count=$((3000 / LAB_WRITE_MS / writers + 1))
	lab_witness_end TERM
	lab_in witness sh -e -c "for i in 1 2 3 4; do dd if=/dev/zero of=$test\$i bs=4k count=$count status=none; done
		umount $LAB_WITNESS_STATE"
	lab_spawn storage.log nbdkit -f -U "$path.sock" "${filters[@]}" file "$LAB_RAM/witness.img" \
		"delay-write=${LAB_WRITE_MS}ms" ${1:+serialize=all-requests}
	lab_require 5 "the slow storage is served" test -S "$path.sock"
	: >"$path.file"
	lab_spawn storage.log nbdfuse "$path.file" --unix "$path.sock"
	lab_require 5 "the slow storage is a file" test -s "$path.file"
	lab_loop "$path.file"
	echo "$LAB_LOOP" >"$path.dev"
	lab_witness_mount witness
	# The first synchronous write to a file also commits the filesystem's journal.
	lab_in witness sh -e -c "for i in \$(seq $writers); do
		dd if=/dev/zero of=$test\$i bs=4k count=1 oflag=dsync conv=notrunc status=none
		done; sync -f $LAB_WITNESS_STATE"
	from=$(lab_now_ns)
	lab_in witness sh -e -c "for i in \$(seq $writers); do
		dd if=/dev/zero of=$test\$i bs=4k count=$count oflag=dsync conv=notrunc status=none &
		done; wait"
	figure write_us $((($(lab_now_ns) - from) / 1000 / writers / count))
	lab_witness_start
}

# ---- a real pair

# Most machines use cubic, whatever this one prefers.
use_cubic() { lab_in "$1" ip route replace 10.77.0.0/24 dev eth0 congctl cubic; }

both_vote() { lab_members_are node1 1,2 && lab_members_are node2 1,2 && lab_votes node1 && lab_votes node2; }

start_pair()
{
	local n
	((LAB_WRITE_MS == 0)) || slow_storage
	for n in node1 node2 "$(server)"; do
		use_cubic "$n"
	done
	for n in node1 node2; do
		[[ $LAB_DEVICE != qarb ]] ||
			lab_path_slow "$n" $((LAB_ROUND_TRIP / 2)) $((LAB_ROUND_TRIP / 2)) witness "$LAB_LOSS"
	done
	lab_start_together node1 node2
	lab_require 90 "both nodes have the vote" both_vote
	figure token "$LAB_TOKEN"
	figure dead_ms "$LAB_DEAD_MS"
}

# How often a node has lost the vote or its quorum: losses NODE vote|quorum SINCE-NS
# A sample can miss a short loss, so qarbd's log and libquorum's announcements count, too.
losses()
{
	awk -v what="$2" -v since="$3" '
		function see(source, yes, ns) {
			lost[source] += had[source] && !yes && ns >= since
			had[source] = yes
		}
		$1 == "I" { see("sample", int(substr($5, 7) / (what == "vote" ? 256 : 2)) % 2, $2) }
		$1 == "Q" && what == "quorum" { see("told", $3 == "quorate=1", $2) }
		/ qarbd\[[0-9]*\]: (error: )?vote-(yes|no|lost) / && what == "vote" { see("told", $0 ~ / vote-yes /, $1) }
		END { print (lost["told"] > lost["sample"] ? lost["told"] : lost["sample"]) + 0 }
	' "$LAB_DIR/samples/$1" <(cat "$LAB_DIR/$1/log/syslog" 2>/dev/null)
}

votes_lost() { echo $(($(losses node1 vote "$1") + $(losses node2 vote "$1"))); }

# A counter of the witness's TCP: tcp_count NAME
tcp_count()
{
	lab_in witness cat /proc/net/snmp | awk -v name="$1" '$1 == "Tcp:" {
		if (at) print $at
		for (i = 2; i <= NF; i++) if ($i == name) at = i }'
}

measure_cost()
{
	local since
	start_pair
	settle
	since=$(lab_now_ns)
	watch_server "$LAB_SECONDS"
	# A pair that has lost its arbiter would look cheap.
	if ! both_vote || (($(votes_lost "$since") != 0)); then
		lab_fail "the pair did not keep its votes"
	fi
}

measure_idle()
{
	local since connections
	start_pair
	sleep 3
	since=$(lab_now_ns) connections=$(tcp_count PassiveOpens)
	sleep "$LAB_SECONDS"
	figure votes_lost "$(votes_lost "$since")"
	figure connections $(($(tcp_count PassiveOpens) - connections))
	figure seconds "$LAB_SECONDS"
	figure retransmitted "$(tcp_count RetransSegs)"
	lab_require 30 "both nodes have the vote" both_vote
	since=$(lab_now_ns)
	lab_witness_restart TERM
	sleep $((LAB_DEAD_MS / 1000 + 2))
	lab_require 30 "both nodes have the vote after a restart of the witness" both_vote
	figure restart_votes_lost "$(votes_lost "$since")"
}

# The victims are 1, 2, 2, 1, 1 and so on, so that every other one is the leader.
measure_failovers()
{
	local i victim survivor since kept=0 returned=0 votes=0 sum_ms=0
	start_pair
	RANDOM=$LAB_SEED
	for ((i = 1; i <= LAB_FAILOVERS; i++)); do
		victim=node$((i / 2 % 2 + 1)) survivor=node$((2 - i / 2 % 2))
		sleep "2.$((RANDOM % 10))"
		lab_require 60 "both nodes have the vote" both_vote
		since=$(lab_now_ns)
		lab_power_off "$victim"
		lab_require 90 "$survivor is alone and has the vote" alone_since "$survivor" "$since" >/dev/null
		sum_ms=$((sum_ms + $(alone_since "$survivor" "$since")))
		sleep 2
		(($(losses "$survivor" quorum "$since") != 0)) || kept=$((kept + 1))
		votes=$((votes + $(losses "$survivor" vote "$since")))
		since=$(lab_now_ns)
		lab_power_on "$victim"
		use_cubic "$victim"
		lab_cluster_start "$victim"
		lab_require 90 "$victim is back" both_vote
		(($(losses "$survivor" quorum "$since") != 0)) || returned=$((returned + 1))
	done
	figure failovers "$LAB_FAILOVERS"
	figure kept "$kept"
	figure returns_kept "$returned"
	figure failover_votes_lost "$votes"
	figure failover_ms $((sum_ms / LAB_FAILOVERS))
}

# Print the ms until libquorum announced that the node is alone and quorate: alone_since NODE SINCE-NS
alone_since()
{
	awk -v since="$2" -v alone="members=${1#node}" '
		$1 == "Q" && $2 > since && $3 == "quorate=1" && $5 == alone { ms = ($2 - since) / 1e6; exit }
		END { if (ms == "") exit 1; printf "%d\n", ms }' "$LAB_DIR/samples/$1"
}

# ---- the load generator

make_disks()
{
	# shellcheck disable=SC2016
	lab_in node1 sh -e -c 'for i in $(seq "$1"); do
		"$2" disk init --label w --cluster "c$i" --nodes 1,2 "witness:$3/c$i"
		done' sh "$LAB_CLUSTERS" "$LAB_QARBCTL" "$(lab_addr witness)" >>"$LAB_DIR/log/disk-init.log" 2>&1 ||
		lab_fail "disk init: $(tail -n 1 "$LAB_DIR/log/disk-init.log")"
}

load_start()
{
	load_nodes=$((2 * $1)) load_out=$LAB_DIR/node1/load-$1.out
	# shellcheck disable=SC2016
	lab_bg node1 load.log sh -c 'out=$1; shift; exec "$@" >"$out"' sh "$load_out" \
		"$LAB_BUILD/release/bench/load" "$(lab_addr witness)" "$1" $(((LAB_DEAD_MS + 7) / 8)) \
		$((LAB_DEAD_MS / 2))
	lab_require 10 "the load generator starts" test -s "$load_out"
}

load_signal() { lab_in node1 kill "-$1" "$(head -n 1 "$load_out")"; }
load_has_lines() { (($(wc -l <"$load_out") > $1)); }

load_stop()
{
	load_signal TERM
	lab_require 20 "the load generator ends" lab_not_running node1 load
}

# Record what the nodes have seen since the previous call: load_figures ROW
load_figures()
{
	local lines word
	lines=$(wc -l <"$load_out")
	load_signal USR1
	lab_require 10 "the load generator answers" load_has_lines "$lines"
	for word in $(tail -n 1 "$load_out") "nodes=$load_nodes"; do
		figure "${word%=*}" "${word#*=}" "$1"
	done
}

load_is_calm()
{
	sleep 1
	load_figures before
	[[ $(tail -n 1 "$load_out") == "running=$load_nodes missed=0 "* ]]
}

# Keep the trouble of one row out of the next one.
load_calm() { lab_wait 30 load_is_calm || :; }

# watch_load SECONDS ROW
watch_load()
{
	load_calm
	watch_server "$1" "$2"
	load_figures "$2"
}

measure_many()
{
	make_disks
	load_start "$LAB_CLUSTERS"
	sleep 3
	settle
	watch_load $((LAB_SECONDS / 3)) "$LAB_ROW"
}

# After a crash systemd starts the witness again in half a second: restart_under_load SIGNAL ROW
restart_under_load()
{
	load_calm
	lab_witness_restart "$1" "$([[ $1 == KILL ]] && echo 0.5 || echo 0)"
	sleep 12
	load_figures "$2"
}

measure_scale()
{
	make_disks
	slow_storage serial
	load_start $((LAB_CLUSTERS / 10))
	sleep 5
	watch_load $((LAB_SECONDS / 15)) scale-few
	load_stop
	load_start "$LAB_CLUSTERS"
	sleep 15
	load_figures scale-start
	watch_load $((LAB_SECONDS / 5)) scale-idle
	restart_under_load TERM scale-restart
	restart_under_load KILL scale-kill
	load_signal USR2
	watch_load $((LAB_SECONDS / 5)) scale-changes
	restart_under_load TERM scale-changes-restart
	restart_under_load KILL scale-changes-kill
}
