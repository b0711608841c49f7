# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The start of each shell script here: go to the top of the tree, and make the directory $tmp.

set -u
cd "$(dirname "$0")/../.." || exit 1
tmp=$(mktemp -d) || exit 1
trap 'rm -rf "$tmp"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
unset MAKEFLAGS MFLAGS MAKELEVEL
bad=0

fail() {
	echo "$*"
	bad=1
}

# finish SUMMARY: exit with the result.
finish() {
	((bad)) || echo "$1"
	exit $bad
}
