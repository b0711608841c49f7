# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Runs a stage, and leaves its files for tests/tools/tap/count in the directory $results. For run-check.

results=''
running=()
comment_filter=drop_comments
trap 'stop_stages 130' INT
trap 'stop_stages 143' TERM HUP

# A test that passes is shown only if its line has its time, so that thousands of quick ones hide nothing.
show() {
	if [[ ${V:-} == 1 ]]; then
		cat
	else
		"$comment_filter" | LC_ALL=C sed -u -E '/^(1\.\.[0-9]+$|# failed: )/d; /^ok - /{/ \(0 s\)$/d; / \([0-9.]+ s\)| # SKIP/!d}'
	fi
}

# Pass on only the comments before and after a failed test, and the last ones of a stage that has no plan.
drop_comments() {
	local line held='' failed='' planned=''
	while IFS= read -r line || [[ -n $line ]]; do
		case $line in
		'#'*)
			if [[ -z $failed ]]; then
				held+=$line$'\n'
				continue
			fi
			;;
		'not ok'*) printf %s "$held" && held='' failed=yes ;;
		'ok '*) held='' failed='' ;;
		1..*) planned=yes ;;
		esac
		printf '%s\n' "$line"
	done
	[[ -n $planned ]] || printf %s "$held"
}

# start_stage STAGE COMMAND...: in the background. There the shell would make the command deaf to Ctrl-C.
start_stage() {
	local files=$results/$1 start=$SECONDS
	running+=("$1")
	(
		trap : TERM HUP
		{
			echo "$BASHPID" >"$files.pid"
			exec env --default-signal=INT,QUIT "${@:2}" </dev/null 2>&1
		} | env --default-signal=INT tee "$files.tap" | show
		echo "${PIPESTATUS[0]} $((SECONDS - start))" >"$files.end"
		rm -f "$files.pid"
	) &
}

# start_target TARGET [PREFIX...]: with TAP_STAGE, a run-check in the recipe leaves the counting to this script.
start_target() {
	local stage=${1#check-}
	echo "== $stage"
	# Variables from make's command line are also in the environment. Its job server is not available here.
	start_stage "$stage" -u MAKEFLAGS -u MFLAGS TAP_STAGE="$results/$stage" \
		"${@:2}" "${MAKE:-make}" --no-print-directory -j"${JOBS:-2}" "$1"
}

wait_for_stages() {
	wait
	running=()
}

# stop_stages EXIT-CODE: a stage that is stopped has not ended.
stop_stages() {
	local stage
	trap '' INT TERM HUP
	for stage in "${running[@]}"; do
		[[ ! -s $results/$stage.pid ]] || kill "$(<"$results/$stage.pid")" 2>/dev/null
	done
	wait
	for stage in "${running[@]}"; do
		rm -f "$results/$stage".{end,pid}
	done
	exit "$1"
}
