#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# debootstrap-check.sh [TARGET...]: run each make target in a clone of the last commit, on a fresh Debian of its
# own (tests/system/install/fresh-tree). This shows that the groups in tests/tools/deps/packages are complete. The default
# targets are quick, demo, demo-witness, check and lint. Needs root, debootstrap, and 4 GiB in TMPDIR (/var/tmp).
#
# Several targets in one argument, such as "demo check", share a Debian. SUITE=trixie selects Debian 13.

set -eu
cd "$(dirname "$0")/../../.."

die() {
	echo "debootstrap-check: $*" >&2
	exit 1
}

. tests/system/install/fresh-tree
fresh_tree
. tests/tools/tap/tap.sh
tap_begin "$work/results"
git clone -q --no-hardlinks . "$tree/srv/qarb"
cat >"$tree/srv/check" <<'END'
#!/bin/sh
set -eu
cd /srv/qarb
install() { apt-get -q install -y --no-install-recommends "$@" >/dev/null 2>&1; }
apt-get -q update >/dev/null
install make
if [ "$1" = quick ]; then
	# Without packages it must fail and name them. With these packages it must work without root.
	packages=$(make quick 2>&1 | sed -n 's/.*apt-get install //p')
	install $packages
	chown -R nobody .
	exec setpriv --reuid nobody --regid nogroup --clear-groups make quick
fi
make $1
[ ! -e /usr/sbin/policy-rc.d ]
for unit in corosync pacemaker corosync-qnetd corosync-qdevice pcsd; do
	! find /etc/systemd/system /etc/rc[2345].d -name "$unit.service" -o -name "S??$unit" | grep . || exit 1
done
END
chmod +x "$tree/srv/check"

[ $# != 0 ] || set -- quick demo demo-witness check lint
for target; do
	echo "# make $target"
	SECONDS=0 status=0
	cp -a "$tree" "$work/copy"
	# pivot_root, because the test clusters cannot run in a chroot.
	# shellcheck disable=SC2016 # for the inner shell
	unshare --mount --pid --fork --kill-child --propagation private bash -euc '
		mount --bind "$1" "$1"
		mount -t proc proc "$1/proc"
		mount --rbind /sys "$1/sys"
		mount --rbind /dev "$1/dev"
		cd "$1"
		pivot_root . mnt
		umount --lazy /mnt
		exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8 CI=true /srv/check "$2"
	' bash "$work/copy" "$target" </dev/null >"$work/out" 2>&1 || status=$?
	tap_result $status "make $target works and enables no service ($SECONDS s)" "$work/out"
	[ $status != 0 ] || sed -n '/^tier  *passed/,$p' "$work/out" | tap_comment
	rm -rf --one-file-system "$work/copy"
done
tap_end
