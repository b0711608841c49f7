# shellcheck shell=bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# The start of each script here. It runs the script again in namespaces of its own, so that all mounts and processes
# end with it, and makes the directory $work. Servers and clients run in a private network, with isolated().

set -u
script=$(realpath "$0")
cd "$(dirname "$script")/../../.." || exit 1
. tests/tools/tap/tap.sh

die() {
	echo "${script##*/}: $*" >&2
	exit 1
}

# needs REASON COMMAND...: skip the rest of the script if this machine cannot run the command.
needs() {
	local output
	output=$("${@:2}" 2>&1) && return
	output="$1${output:+ (${output##*$'\n'})}"
	[[ -n ${DISTROS_APART:-} ]] || tap_skip_all "$output" "${script##*/}"
	tap_skip "${script##*/}" "$output"
	tap_quit
}

if [[ -z ${DISTROS_APART:-} ]]; then
	needs "needs root" test "$(id -u)" = 0
	needs "needs namespaces" unshare --mount --pid --net --fork true
	work=$(mktemp -d "${TMPDIR:-/var/tmp}/qarb-distros.XXXXXX") || exit 1
	child=''
	trap 'trap "" INT TERM HUP
		[[ -z $child ]] || { kill -KILL "$child"; wait "$child"; sleep 1; } 2>/dev/null
		rm -rf --one-file-system "$work"' EXIT
	trap 'exit 130' INT
	trap 'exit 143' TERM HUP
	DISTROS_APART=$work unshare --mount --pid --fork --kill-child --mount-proc --propagation private -- "$script" "$@" &
	child=$!
	wait "$child"
	status=$?
	child=''
	exit $status
fi

work=$DISTROS_APART
tap_begin "$work/results"
build=$(realpath "${BUILD:-build}")
unset MAKEFLAGS MFLAGS MAKELEVEL BUILD QARB_SCHEMAS
export LC_ALL=C.UTF-8
. tests/system/install/fresh-tree

: >"$work/net"
unshare --net="$work/net" ip link set lo up || die "cannot make a network namespace"
isolated() { nsenter --net="$work/net" "$@"; }

# The clients read their key from /etc/qarb/tls. The machine's own /etc stays as it is.
mkdir "$work"/etc{,-work}
needs "needs overlayfs" mount -t overlay overlay -o "lowerdir=/etc,upperdir=$work/etc,workdir=$work/etc-work" /etc
mkdir -p /etc/qarb
mount -t tmpfs tmpfs /etc/qarb || exit 1

# step TEXT COMMAND...: one test. Its output is shown only if it fails.
step() {
	local start=$SECONDS
	if "${@:2}" >"$work/out" 2>&1 </dev/null; then
		tap_ok "$1 ($((SECONDS - start)) s)"
	else
		tap_not_ok "$1 ($((SECONDS - start)) s)"
		tail -n 30 "$work/out" | tap_comment
		return 1
	fi
}

# within SECONDS COMMAND...
within() {
	local end=$((SECONDS + $1))
	until "${@:2}"; do
		((SECONDS < end)) || return 1
		sleep 0.2
	done
}

# make_tree DIRECTORY SUITE OPTION...: a Debian, from the mirror that this machine uses.
make_tree() {
	local sources
	sources=$(fresh_sources "$2") || return 1
	mmdebstrap "${@:3}" "$2" "$1" - <<<"$sources"
}

# use_key: the clients get the key from standard input.
use_key() { install -D -m 600 /dev/stdin /etc/qarb/tls/keys.psk; }

# This machine's qarbctl, as a client of the witness on the private network.
disk_init() { isolated "$build/release/qarbctl" disk init --label w1 --cluster "$1" --nodes 1,2 "witness:127.0.0.1/$1"; }
disk_dump() { isolated "$build/release/qarbctl" disk dump "witness:127.0.0.1/$1"; }
