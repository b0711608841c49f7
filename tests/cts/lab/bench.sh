# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# Shared by the benchmarks on real clusters. Each benchmark compares columns. A column is one way to give a
# cluster its quorum, with its times. The rounds of the columns are interleaved, and none is discarded. Each
# round is a line of a CSV file, whose first two fields are the column and the round. An interrupted run resumes
# from that file.
#
# A benchmark sets bench_name, bench_text, bench_csv, bench_header, bench_rounds, bench_order (all columns),
# bench_columns (those of a run without --columns) and bench_settings. It defines the functions bench_round
# COLUMN ROUND and bench_report, and calls bench_main "$@".

bench_home=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
bench_build=${BUILD:-build}
[[ $bench_build == /* ]] || bench_build=$(cd "$bench_home/../../.." && pwd)/$bench_build
export LAB_BUILD=$bench_build

declare -A bench_settings=()
bench_order=() bench_columns=() bench_name='' bench_text='' bench_header='' bench_child='' bench_tmp=''
bench_at_once=1
# Clusters that run side by side begin and end together (bench-gate.sh).
bench_gate='' bench_turn=''

bench_die()
{
	echo "$bench_name: $*" >&2
	exit 2
}

bench_usage()
{
	cat <<-END
		usage: tests/cts/$bench_name [--rounds N] [--columns A,B] [--at-once N] [--csv FILE] [--report]
		  --rounds N      rounds a column (default $bench_rounds); $bench_text
		  --at-once N     clusters that run side by side (default $bench_at_once); --jobs is the same
		  --columns A,B   of: ${bench_order[*]}
		                  (default ${bench_columns[*]})
		  --csv FILE      default \$BUILD/$bench_name.csv; rounds found there are not repeated
		  --report        only print what the file holds
	END
}

bench_options()
{
	bench_only_report=''
	while (($# > 0)); do
		case $1 in
		--rounds | --columns | --at-once | --jobs | --csv)
			(($# > 1)) || bench_die "$1 needs a value"
			case $1 in
			--rounds) bench_rounds=$2 ;;
			--at-once | --jobs) bench_at_once=$2 ;;
			--columns) IFS=, read -r -a bench_columns <<<"$2" ;;
			--csv) bench_csv=$2 ;;
			esac
			shift
			;;
		--report) bench_only_report=1 ;;
		--help | -h)
			bench_usage
			exit 0
			;;
		*) bench_die "$1: unknown, see --help" ;;
		esac
		shift
	done
	[[ $bench_rounds =~ ^[1-9][0-9]*$ ]] || bench_die "--rounds $bench_rounds: not a positive number"
	[[ $bench_at_once =~ ^([1-9]|10)$ ]] || bench_die "--at-once $bench_at_once: not a number from 1 to 10"
	local c
	for c in "${bench_columns[@]}"; do
		[[ -n ${bench_settings[$c]:-} ]] || bench_die "$c: no such column, there are: ${bench_order[*]}"
	done
}

# The settings of a column as arguments for lab/scenario, one a line.
#	@dead=MS  dead_ms with the two times of votequorum that suit it
#	@setup=N  N nodes and a witness, with the settings of qarbctl setup
#	@awake    after @setup: without rest
#	@previous  the nodes and the witness run the previous release
#	@stock    corosync-qdevice as it comes: a timeout of 10 s, a sync_timeout of 30 s
#	@tuned    corosync-qdevice made as fast as it goes
#	@dropin   after @stock: qarbd and its fence bridge in place of corosync-qdevice, as after qarbctl setup
#	@ping     the time for the links that qarb.conf(5) recommends for a small token
#	@patient  the profile fast-patient of qarbctl timing
bench_words()
{
	local word name ms
	for word in ${bench_settings[$1]/@patient/@patient @dead=1500}; do
		case $word in
		@dead=*)
			ms=${word#*=}
			printf '%s\n' "LAB_DEVICE=qarb" "LAB_DEAD_MS=$ms" "LAB_TIMEOUT=$((ms / 2))" "LAB_SYNC_TIMEOUT=$ms"
			;;
		@setup=*) (
			LAB_NODES=${word#*=}
			# shellcheck source=tests/cts/lab/rest.sh
			. "$bench_home/rest.sh"
			lab_as_set_up
			for name in LAB_{NODES,DEVICE,DISK,TOKEN,REST_MS,UNCHANGED,DEAD_MS,TIMEOUT,SYNC_TIMEOUT}; do
				echo "$name=${!name}"
			done
		) ;;
		@awake) printf '%s\n' "LAB_REST_MS=" "LAB_UNCHANGED=" ;;
		@previous) (
			# shellcheck source=tests/cts/lab/releases.sh
			. "$bench_home/releases.sh"
			printf '%s\n' "LAB_EARLIER=$LAB_PREVIOUS_RELEASE" "LAB_EARLIER_NODES=node1 node2 witness" \
				"LAB_FENCE_BRIDGE=$bench_build/earlier/$LAB_PREVIOUS_RELEASE/build/release/qarb-fence-bridge"
		) ;;
		@stock) printf '%s\n' "LAB_DEVICE=net" "LAB_SYNC_TIMEOUT=" ;;
		@tuned)
			printf '%s\n' "LAB_DEVICE=net" "LAB_TIMEOUT=500" "LAB_SYNC_TIMEOUT=3000" \
				"LAB_QNETD_OPTIONS=-S heartbeat_interval_min=200"
			;;
		@dropin) printf '%s\n' "LAB_NET_QARBD=node1 node2" "LAB_BRIDGE=yes" ;;
		@patient) printf '%s\n' "LAB_TOTEM=    consensus: 20000" "LAB_QARB=end_consensus: on" ;;
		@ping) echo "LAB_KNET_PING_MS=1000" ;;
		@hb3) echo "LAB_TOTEM=    heartbeat_failures_allowed: 3" ;;
		*) echo "$word" ;;
		esac
	done
}

# Run a scenario file once: bench_scenario COLUMN ROUND FILE SECONDS NAME=VALUE...
# out: bench_dir, of its records; bench_result, passed, failed or not-started; bench_seconds, that it took.
# returns: 1 if this machine cannot run the scenario; that is printed.
bench_scenario()
{
	local column=$1 round=$2 file=$3 limit=$4 words rc from=${EPOCHREALTIME/[.,]/}
	shift 4
	mapfile -t words < <(bench_words "$column")
	: >"$bench_tmp/result"
	timeout --kill-after=60 "$limit" "$bench_home/scenario" "$bench_home/$file" "$bench_tmp/result" \
		"${words[@]}" "LAB_GATE=$bench_gate" "LAB_TURN=$bench_turn" "$@" >"$bench_tmp/out" 2>&1 &
	bench_child=$!
	wait "$bench_child"
	rc=$?
	bench_child=
	bench_seconds=$(((${EPOCHREALTIME/[.,]/} - from) / 1000000))
	bench_result=$( ((rc == 0)) && echo passed || echo failed)
	bench_dir=$(head -n 1 "$bench_tmp/result")
	if ((rc == 77)); then
		echo "$column: skipped: $(tail -n 1 "$bench_tmp/out")"
		return 1
	fi
	if [[ -z $bench_dir ]] || ! grep -q ' lab begin' "$bench_dir/events"; then
		echo "$column round $round: the cluster did not start: $(tail -n 1 "$bench_tmp/out") ($bench_dir)"
		bench_result=not-started
	fi
}

# Delete the records of a round that passed.
bench_forget()
{
	if [[ $bench_result == passed ]]; then
		rm -rf "$bench_dir"
	elif [[ $bench_result == failed ]]; then
		echo "  $(grep '^FAIL' "$bench_tmp/result" | head -n 1) ($bench_dir)"
	fi
}

# Run one round in a process of its own. Without a turn, it waits for no other: bench_start COLUMN ROUND [TURN]
bench_start()
{
	trap '[[ -z $bench_child ]] || kill -TERM "$bench_child"; wait; exit 130' INT TERM HUP
	trap - EXIT
	[[ -z ${3:-} ]] || bench_gate=$bench_tmp/gate/$3 bench_turn=$3
	bench_tmp=$bench_tmp/$1.$2
	mkdir -p "$bench_tmp"
	bench_round "$1" "$2"
	# A cluster that has failed must not hold up the others.
	[[ -z $bench_gate ]] || rm -f "$bench_gate".*
}

# The rounds that the CSV file lacks, as lines "COLUMN ROUND". Each round begins with another column, so that the
# neighbours and the turn of a column vary.
bench_plan()
{
	local c r i count=${#bench_columns[@]}
	for ((r = 1; r <= bench_rounds; r++)); do
		for ((i = 0; i < count; i++)); do
			c=${bench_columns[(i + r - 1) % count]}
			grep -q "^$c,$r," "$bench_csv" || echo "$c $r"
		done
	done
}

# Wait until another cluster may start: bench_await_start UNSTARTED. Too many starts at once make nodes time out.
bench_await_start()
{
	local marks most=$((3 * $(nproc)))
	while marks=("$bench_tmp"/gate/*.starting) && ((${#marks[@]} - $1 >= most)); do
		sleep 0.2
	done
}

# shellcheck disable=SC2086 # a line of the plan is two arguments
bench_run()
{
	local plan batch i k
	mapfile -t plan < <(bench_plan)
	mkdir "$bench_tmp/gate"
	for ((i = 0; i < ${#plan[@]}; i += bench_at_once)); do
		batch=("${plan[@]:i:bench_at_once}")
		for k in "${!batch[@]}"; do
			touch "$bench_tmp/gate/$k".{starting,measuring}
		done
		for k in "${!batch[@]}"; do
			bench_await_start $((${#batch[@]} - k))
			bench_start ${batch[k]} "$k" &
		done
		wait
	done
}

bench_main()
{
	local c
	bench_options "$@"
	if [[ -n $bench_only_report ]]; then
		[[ -s $bench_csv ]] || bench_die "$bench_csv holds no rounds"
		bench_report
		return
	fi
	mkdir -p "$(dirname "$bench_csv")"
	[[ -s $bench_csv ]] || echo "$bench_header" >"$bench_csv"
	[[ $(head -n 1 "$bench_csv") == "$bench_header" ]] || bench_die "$bench_csv is not a file of this benchmark"
	bench_tmp=$(mktemp -d "${TMPDIR:-/tmp}/qarb-bench.XXXXXX") || exit 1
	trap 'kill -TERM $(jobs -p) 2>/dev/null; wait; rm -rf "$bench_tmp"; exit 130' INT TERM HUP
	trap 'rm -rf "$bench_tmp"' EXIT
	for c in "${bench_columns[@]}"; do
		echo "$c: ${bench_settings[$c]}"
	done
	bench_run
	bench_report
}

# Functions of awk for the reports. A list is value[1..n]; it is sorted by median().
bench_awk='
	function mean(value, n,   i, sum) {
		for (i = 1; i <= n; i++)
			sum += value[i]
		return n ? sum / n : 0
	}
	# The standard error of the mean.
	function error(value, n,   i, m, sum) {
		m = mean(value, n)
		for (i = 1; i <= n; i++)
			sum += (value[i] - m) ^ 2
		return n > 1 ? sqrt(sum / (n - 1) / n) : 0
	}
	function median(value, n,   i, k, t) {
		for (i = 2; i <= n; i++) {
			t = value[i]
			for (k = i - 1; k > 0 && value[k] > t; k--)
				value[k + 1] = value[k]
			value[k + 1] = t
		}
		return n % 2 ? value[(n + 1) / 2] : n ? (value[n / 2] + value[n / 2 + 1]) / 2 : 0
	}
'
