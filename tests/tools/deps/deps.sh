#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# deps.sh [GROUP...]: install these groups of tests/tools/deps/packages, or all groups, and change nothing else on the
# machine. No service is started or enabled. Files in an existing /etc/corosync stay as they are.
# On a running cluster node it installs nothing. Without dpkg it leaves it to the build and the tests to name what is missing.
#
# If a run is killed, its notes stay in /var/lib/qarb-deps and the next run cleans up. DEPS_ROOT is for the
# tests: the directory whose usr/, etc/ and var/ replace those of the machine.

set -u
here=$(cd "$(dirname "$0")" && pwd)
root=${DEPS_ROOT:-}
policy=$root/usr/sbin/policy-rc.d
saved=$policy.qarb-saved
notes=$root/var/lib/qarb-deps
mark='Written by make deps of qarb, removed when it is done.'
list=${DEPS_LIST:-$here/packages}

report() {
	echo "make deps: $*"
}

die() {
	echo "make deps: $*" >&2
	exit 1
}

missing_packages() {
	# shellcheck disable=SC2086 # a list of words
	present=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' $wanted 2>/dev/null |
		sed -n 's/^installed //p')
	for p in $wanted; do
		printf '%s\n' "$present" | grep -qxF -- "$p" || printf '%s ' "$p"
	done
}

# Every link that makes a service start at boot, one a line.
enabled_links() {
	find "$root/etc/systemd/system" -type l 2>/dev/null
	find "$root"/etc/rc[S2345].d -name 'S*' 2>/dev/null
}

disable_new() {
	enabled_links | sort | comm -13 "$notes/enabled" - >"$notes/new"
	names=
	while read -r link; do
		case $link in
		# The machine itself may need these at boot.
		*/S??dbus | */S??procps | */S??udev | */S??kmod | */dbus.service | */dbus.socket) continue ;;
		"$root"/etc/rc*)
			# A K link tells upgrades that the administrator does not want it started.
			name=${link##*/S??}
			mv -f "$link" "${link%/*}/K01$name"
			;;
		*)
			name=${link##*/}
			rm -f "$link"
			;;
		esac
		case " $names " in *" $name "*) ;; *) names="$names $name" ;; esac
	done <"$notes/new"
	if [ -n "$names" ]; then
		report "not enabled for the next boot:$names"
		[ ! -d "$root/run/systemd/system" ] || systemctl daemon-reload || :
	fi
}

restore_corosync() {
	[ -d "$notes/corosync" ] || return 0
	find "$notes/corosync" -type f | while read -r copy; do
		file=$root/etc/corosync${copy#"$notes/corosync"}
		cmp -s "$copy" "$file" && continue
		cp -a "$copy" "$file"
		report "put back $file"
	done
}

restore_policy() {
	if [ -e "$saved" ] || [ -L "$saved" ]; then
		mv -fT "$saved" "$policy"
	elif grep -qsF "$mark" "$policy"; then
		rm -f "$policy"
	fi
}

# Leave the machine as it was found. Safe to run twice, and after a run that was killed.
tidy() {
	trap '' INT TERM HUP
	if [ -e "$notes/enabled" ]; then
		disable_new
		restore_corosync
	fi
	restore_policy
	rm -rf "$notes"
}

prepare() {
	mkdir -p "$notes" "$root/usr/sbin" || exit 1
	if [ -d "$root/etc/corosync" ]; then
		cp -a "$root/etc/corosync" "$notes/corosync" || exit 1
	fi
	# Rename the list when it is complete, because tidy() disables every service that is not on it.
	enabled_links | sort >"$notes/enabled.part" || exit 1
	mv "$notes/enabled.part" "$notes/enabled"
	printf '#!/bin/sh\n# %s\nexit 101\n' "$mark" >"$notes/policy" || exit 1
	chmod 755 "$notes/policy"
	if [ -e "$policy" ] || [ -L "$policy" ]; then
		mv -fT "$policy" "$saved" || exit 1
	fi
	cp "$notes/policy" "$policy" || exit 1
}

# Copy apt-get's output to the log, and report every 50th package of each step. It ignores signals, so that
# apt-get can always write.
show_progress() {
	trap '' INT TERM HUP
	total='?' got=0 unpacked=0 configured=0
	while IFS= read -r line; do
		printf '%s\n' "$line" >>"$notes/log"
		case $line in
		*' upgraded, '*' newly installed'*)
			total=${line#* upgraded, }
			total=$((${line%% *} + ${total%% *}))
			;;
		Get:*) progress downloaded $((got += 1)) ;;
		'Unpacking '*) progress unpacked $((unpacked += 1)) ;;
		'Setting up '*) progress configured $((configured += 1)) ;;
		esac
	done
}

progress() {
	[ $(($2 % 50)) != 0 ] || report "$1 $2 of $total packages"
}

apt_failed() {
	tail -n 20 "$notes/log" >&2
	die "$*"
}

install_packages() {
	export DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8
	report "installing $missing"
	apt-get -q update </dev/null >"$notes/log" 2>&1 || apt_failed "apt-get update failed"
	{
		# shellcheck disable=SC2086 # a list of words
		apt-get -q install -y --no-install-recommends -o Dpkg::Options::=--force-confdef \
			-o Dpkg::Options::=--force-confold $missing </dev/null 2>&1 && : >"$notes/installed"
	} | show_progress
	[ -e "$notes/installed" ] || apt_failed "apt-get could not install all of: $missing"
}

[ -r "$list" ] || die "$list cannot be read"
for group; do
	grep -q "^$group:" "$list" || die "$list has no group $group"
done
wanted=$(sed -nE "s/#.*//;s/^($(echo "${*:-[a-z]+}" | tr ' ' '|'))://p" "$list" | xargs -n 1 | sort -u)
if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
	report "without dpkg and apt, nothing is installed. If something is missing, see ${*:-all groups} in tests/tools/deps/packages"
	exit 0
fi
compiler=$("$here/../../../setup/compiler" --package) || exit 1
wanted=$(echo "$wanted" | sed "s/COMPILER/$compiler/; s/SANITIZERS/${compiler:+libclang-rt-${compiler#clang-}-dev}/")
missing=$(missing_packages)
if [ -z "$missing" ] && [ ! -e "$notes" ] && [ ! -e "$saved" ]; then
	exit 0
fi
[ "$(id -u)" = 0 ] || die "needs root to install: ${missing% } (\"make quick\" needs no root)"

mkdir -p "$root/run/lock"
exec 9>"$root/run/lock/qarb-deps"
flock 9 || die "no lock on $root/run/lock/qarb-deps"
tidy
# Another run may have done the work while this one waited.
missing=$(missing_packages)
[ -n "$missing" ] || exit 0
LAB_ANYWAY='' "$here/host-free" 2>/dev/null ||
	die "corosync runs here, and apt could upgrade it. Use another machine, which needs: $missing"

# The shell runs a signal's trap only after its child has exited. So apt-get never runs without the policy.
trap tidy EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
prepare
# Children of apt-get that keep running must not inherit the lock.
install_packages 9>&-
missing=$(missing_packages)
[ -z "$missing" ] || die "still not installed: $missing"
report "done"
