# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios that install Debian packages as BY HAND in qarbctl-setup(8) says.

: "${lab:?}"

manual() { follow doc/man/qarbctl-setup.8 "$@"; }
enabled() { on "$1" systemctl is-enabled "${@:2}" | grep -qx enabled; }
quorum_is() { on node1 corosync-quorumtool -s | grep "^Quorum: *$1 "; }
remove_device() { pcs quorum device remove && both stopped qarbd && quorum_is 1; }

install_packages() {
	put "$1" /root "$lab"/trees/packages/* &&
		manual "$1" '^./qarb-apt install ' && stopped "$1" qarbd qarb-fence-bridge corosync-qdevice &&
		! enabled "$1" qarbd qarb-fence-bridge corosync-qdevice
}
