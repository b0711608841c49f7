# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh disable=SC2034 # the scripts that source this file use its variables
#
# Shared by the scripts of this directory. Reads their arguments, [--short] [PROGRAM], and sets:
#   here     this directory
#   program  the qarb-crm under test
#   short    not empty if slow cases are to be left out
#   tmp      a directory that is removed at the end

set -u
short=
if [ "${1:-}" = --short ]; then
	short=1
	shift
fi
here=$(cd "$(dirname "$0")" && pwd) || exit 1
build=$here/../../../build
program=$(realpath -m "${1:-$build/release/qarb-crm}") || exit 1
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
. "$here/../../tools/tap/tap.sh"
. "$here/../../tools/tap/clock.sh"
tap_begin "$tmp/results.tap"

# Writes the input of each golden case to $cases/RULE/NAME, and the list of RULE/NAME to $tmp/cases.
# `all` does that once for all scripts, and names its list in CRM_CASES_MADE.
make_cases() {
	cases=$build/golden/crm
	if [ -n "${CRM_CASES_MADE:-}" ]; then
		cp "$CRM_CASES_MADE" "$tmp/cases" || exit 1
	else
		"$here/make-cases" "$cases" >"$tmp/cases" || exit 1
	fi
}

# long COMMAND...: a short run leaves it out, because it varies a case that the short run has.
long() {
	[ -n "$short" ] || "$@"
}

# Ends a short run: the rest of the script is slow and seldom finds anything.
end_short_run() {
	[ -z "$short" ] || tap_quit
}
