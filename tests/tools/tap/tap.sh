# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# How a shell script reports its tests in TAP, the Test Anything Protocol. testing.md has the conventions.

# tap_begin FILE: the results are also added to this file, so that subshells and other processes can report.
tap_begin() {
	tap_file=$1
	: >>"$tap_file"
}

# tap_line VERDICT NAME [REASON TO SKIP]
tap_line() {
	tap_name=$2
	case $tap_name in
	*[#[:cntrl:]]*) tap_name=$(printf %s "$tap_name" | tr '\n' ' ' | sed 's/#/\\#/g') ;;
	esac
	[ $# = 2 ] || tap_name="$tap_name # SKIP $(printf %s "$3" | tr '\n' ' ')"
	printf '%s - %s\n' "$1" "$tap_name" >>"$tap_file"
	printf '%s - %s\n' "$1" "$tap_name"
}

# tap_comment [FILE...]: print the files, or standard input, so that no line is taken for a result.
tap_comment() { awk '{ print "#   " $0 }' "$@"; }

tap_ok() { tap_line ok "$1"; }

# tap_not_ok NAME [FILE...]: the files explain the failure.
tap_not_ok() {
	tap_line 'not ok' "$1"
	shift
	[ $# = 0 ] || tap_comment "$@"
}

# tap_skip NAME REASON
tap_skip() { tap_line ok "$1" "$2"; }

# tap_result STATUS NAME [FILE...]: a test passes if its exit status is 0.
tap_result() {
	if [ "$1" = 0 ]; then
		tap_ok "$2"
	else
		shift
		tap_not_ok "$@"
	fi
}

# tap_find FILE NAME: print the last result "NAME" or "NAME (SECONDS s)...".
tap_find() {
	tap_text=$2 awk '
		BEGIN { name = ENVIRON["tap_text"] }
		{ result = $0 }
		sub(/^(not )?ok - /, "", result) && (result == name || index(result, name " (") == 1) { found = $0 }
		END { if (found == "") exit 1; print found }' "$1"
}

tap_was_skipped() {
	tap_text="ok - $1 # SKIP" awk 'index($0, ENVIRON["tap_text"]) == 1 { found = 1 } END { exit !found }' "$tap_file"
}

# tap_require NAME: a test that ran in another process fails if it has left no result.
tap_require() {
	tap_find "$tap_file" "$1" >/dev/null || tap_was_skipped "$1" || tap_not_ok "$1: it ended without a result"
}

# tap_include NAME FILE STATUS: take over the results of another runner, from its output and its exit status.
tap_include() {
	sed -E -e '/^(1\.\.[0-9]+$|# failed: )/d' -e "s|^(not )?ok - |&$1: |" "$2"
	grep -aE '^(not )?ok - ' "$2" | sed "s|ok - |&$1: |" >>"$tap_file"
	if ! grep -qx "1\.\.$(grep -cE '^(not )?ok - ' "$2")" "$2"; then
		tap_not_ok "$1: it ended early, with exit code $3"
	elif [ "$3" != 0 ] && ! grep -q '^not ok - ' "$2"; then
		tap_not_ok "$1: exit code $3"
	fi
}

# tap_end: print the plan, as the last command of a script. It fails if a test has failed or none has run.
tap_end() {
	sed -n 's/^not ok - /# failed: /p' "$tap_file"
	echo "1..$(wc -l <"$tap_file")"
	[ -s "$tap_file" ] && ! grep -q '^not ok - ' "$tap_file"
}

# tap_quit: end a script early.
tap_quit() {
	tap_end
	exit
}

# tap_skip_all REASON NAME...: end a script that this machine cannot run. It needs no tap_begin.
tap_skip_all() {
	tap_file=/dev/null tap_reason=$1
	shift
	for tap_test; do
		tap_skip "$tap_test" "$tap_reason"
	done
	echo "1..$#"
	exit 0
}
