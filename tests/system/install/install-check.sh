#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
#
# install-check.sh DIRECTORY: install each package of `make deb` in DIRECTORY into a fresh Debian tree of its own, and let it do
# its job there: a witness serves, and a node gets its vote. Then the same for a node that is built from a clone, as
# qarbctl-setup(8) says. Needs root, debootstrap, and some 2 GiB under TMPDIR (/var/tmp).

set -eu
packages=$(realpath "$1")
cd "$(dirname "$0")/../../.."

die() {
	echo "install-check: $*" >&2
	exit 1
}

# Mounts and daemons end with this process.
if [ -z "${INSTALL_APART:-}" ]; then
	INSTALL_APART=yes exec unshare --mount --pid --fork --kill-child --mount-proc --propagation private -- "$0" "$packages"
fi
. tests/system/install/fresh-tree
fresh_tree
. tests/tools/tap/tap.sh
tap_begin "$work/results"
export PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive
unmount() {
	local name
	for name in "$work"/trees/*; do
		[ ! -d "$name/root" ] || umount --recursive --lazy "$name/root"
	done
	umount --lazy "$work/net"
}
# A daemon that still runs would write into a tree while that is removed.
end_daemons() {
	jobs -p | xargs -r kill
	wait
}
trap 'end_daemons || true; unmount || true; fresh_cleanup' EXIT

# The nodes' network, which has no other hosts. apt-get uses this machine's.
: >"$work/net"
unshare --net="$work/net" ip link set lo up

# step TEXT COMMAND...: must succeed
step() {
	local text=$1
	shift
	"$@" >"$work/out" 2>&1 || {
		tap_not_ok "$text"
		{ tail -n 30 "$work/out" "$work"/*.log || true; } | tap_comment
		tap_quit
	}
	tap_ok "$text"
}

until_true() {
	local end=$((SECONDS + $1))
	shift
	until "$@"; do
		[ $SECONDS -lt $end ] || return 1
		sleep 0.5
	done
}

# ---- trees

# overlay NAME: a tree of its own on top of the fresh one
overlay() {
	local root=$work/trees/$1/root
	mkdir -p "$work/trees/$1"/{root,up,work}
	mount -t overlay overlay -o "lowerdir=$tree,upperdir=$work/trees/$1/up,workdir=$work/trees/$1/work" "$root"
	mount -t proc proc "$root/proc"
	mount --rbind /dev "$root/dev"
	mount -t tmpfs tmpfs "$root/dev/shm"
	mount -t tmpfs tmpfs "$root/run"
}

# on NAME COMMAND...: in the nodes' network
on() {
	local root=$work/trees/$1/root
	shift
	nsenter --net="$work/net" chroot "$root" "$@" </dev/null
}

# start NAME PROGRAM [ARGUMENT...]: in the background; $started is its pid
start() {
	nsenter --net="$work/net" chroot "$work/trees/$1/root" "${@:2}" </dev/null >"$work/$1-$2.log" 2>&1 &
	started=$!
}

# package NAME PACKAGE...: install them in a tree of their own
package() {
	local name=$1 p
	shift
	overlay "$name"
	for p; do
		cp "$packages/${p}"_*.deb "$work/trees/$name/root/srv/"
	done
	chroot "$work/trees/$name/root" sh -c 'apt-get -q install -y --no-install-recommends /srv/*.deb'
}

# The commands of qarbctl-setup(8), in a clone of what is committed. No systemd runs here.
build_clone() {
	local commands
	commands=$(sed -n '/^\.Ss Install without packages/,/^\.Ed/{s/\\e$/\\/;s/^    //p}' doc/man/qarbctl-setup.8)
	overlay clone
	git clone -q --bare . "$work/trees/clone/root/srv/qarb.git"
	chroot "$work/trees/clone/root" sh -e -c "
		apt-get -q install -y --no-install-recommends git
		git clone -q file:///srv/qarb.git /srv/qarb
		cd /srv/qarb
		${commands// && systemctl daemon-reload/}
		apt-get -q install -y --no-install-recommends corosync"
}

enables_nothing() { [ -z "$(on "$1" find /etc/systemd/system -name '*qarb*' -o -name '*qdevice*')" ]; }
has_no_corosync() { ! on "$1" dpkg -s corosync; }
has_pages() { on doc test -s /usr/share/doc/qarb/install.md; }

# ---- what they are for

# systemd makes the directory that its unit names.
witness_serves() {
	mkdir "$work/trees/witness/root/var/lib/qarb-witness"
	start witness qarb-witness -f
	until_true 20 test -s "$work/trees/witness/root/var/lib/qarb-witness/tls/keys.psk"
}

# One of two nodes starts, so that it has quorum by the vote of qarbd alone: node_starts NAME
node_starts() {
	local etc=$work/trees/$1/root/etc
	install -d -m 700 "$etc/qarb" "$etc/qarb/tls"
	cp "$work/trees/witness/root/var/lib/qarb-witness/tls/keys.psk" "$etc/qarb/tls/"
	head -c 256 /dev/urandom | install -m 400 /dev/stdin "$etc/corosync/authkey"
	cat >"$etc/corosync/corosync.conf" <<-END
		totem {
		  version: 2
		  cluster_name: $1
		  crypto_cipher: aes256
		  crypto_hash: sha256
		  token: 1000
		}
		quorum {
		  provider: corosync_votequorum
		  device {
		    model: qarb
		    timeout: 450
		    sync_timeout: 900
		    qarb {
		      witness: 127.0.0.1
		    }
		  }
		}
		nodelist {
		  node {
		    nodeid: 1
		    name: node1
		    ring0_addr: 127.0.0.1
		  }
		  node {
		    nodeid: 2
		    name: node2
		    ring0_addr: 127.0.0.2
		  }
		}
	END
	on "$1" qarbctl check || return 1
	start "$1" corosync -f
	corosync=$started
	start "$1" qarbd -f
	qarbd=$started
	until_true 20 on "$1" qarbctl disk init --label w1 witness:127.0.0.1
}

node_votes() { on "$1" qarbctl status | grep '^vote: YES'; }
is_quorate() { on "$1" corosync-quorumtool -s | grep '^Quorate: *Yes'; }
pcs_is_answered() { on node corosync-qdevice-tool -s | grep '^vote: YES'; }

node_ends() {
	kill "$qarbd" && wait "$qarbd"
	kill "$corosync" && wait "$corosync"
}

constraints_are_judged() {
	cat >"$work/trees/pacemaker/root/srv/cib.xml" <<-'END'
		<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration>
		<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
		<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
		<resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources><constraints/>
		</configuration><status/></cib>
	END
	cp "$work/trees/node/root/etc/corosync/corosync.conf" "$work/trees/pacemaker/root/etc/corosync/"
	on pacemaker qarb-crm check --cib /srv/cib.xml | grep 'stonith-enabled=false'
}

agents_answer() {
	on pacemaker fence_qarb -o metadata | grep '<resource-agent name="fence_qarb"' &&
		on pacemaker env OCF_ROOT=/usr/lib/ocf /usr/lib/ocf/resource.d/qarb/workload meta-data |
		grep '<resource-agent'
}

step "apt knows its packages" chroot "$tree" apt-get -q update
step "qarb-witness is installed" package witness qarb-witness
step "it needs no corosync" has_no_corosync witness
step "qarb and qarb-qdevice are installed" package node qarb qarb-qdevice
step "qarb-pacemaker is installed" package pacemaker qarb qarb-pacemaker
step "qarb-doc is installed" package doc qarb-doc
step "it needs no corosync, either" has_no_corosync doc
step "it has the pages" has_pages
for name in witness node pacemaker; do
	step "the packages on $name enable nothing" enables_nothing $name
done
step "the witness serves" witness_serves
step "the node uses it" node_starts node
step "the node has the vote" until_true 30 node_votes node
step "and quorum by it" until_true 10 is_quorate node
step "pcs is answered" pcs_is_answered
step "the node ends" node_ends
step "qarb-crm judges constraints" constraints_are_judged
step "the agents answer" agents_answer
step "a clone is built and installed" build_clone
step "its node uses the witness" node_starts clone
step "that node has the vote" until_true 30 node_votes clone
step "and quorum by it" until_true 10 is_quorate clone
step "that node ends" node_ends
tap_end
