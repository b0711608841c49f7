# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios in which an administrator has edited a pair with corosync-qdevice. They need `no-device`.

# shellcheck source=../lab/change.sh
. "${here:?}/lab/change.sh"
: "${lab:?}" "${conf:?}"

units=/etc/systemd/system
nssdb=/etc/corosync/qdevice/net/nssdb

# edit NODE UNIT LINE...: a drop-in whose name comes after that of qarb's.
edit() {
	printf '%s\n' "${@:3}" | on "$1" sh -c "install -D -m 644 /dev/stdin $units/$2.service.d/site.conf && systemctl daemon-reload"
}
unedit() { on "$1" sh -c "rm -f $units/*.service.d/site.conf && systemctl daemon-reload"; }

# prints TEXT COMMAND...: and it succeeds.
prints() { "${@:2}" >"$lab/printed" && grep -e "$1" "$lab/printed"; }

# refuses TEXT ARGUMENT...: before its plan, and with one line for the cause.
refuses() {
	! change "${@:2}" >"$lab/printed" && grep -e "$1" "$lab/printed" && [ "$(grep -cv -e 'note: ' -e 'detail: ' -e '^Fetching' "$lab/printed")" -le 2 ]
}

restart_qdevice() { on "$1" systemctl restart corosync-qdevice && within 60 qnetd_votes "$1"; }

# add_to SECTION-PATTERN LINES: to corosync.conf.
add_to() { both on sed -i "s|$1|&\n$2|" "$conf" && on node1 corosync-cfgtool -R; }

# certify NODE CLUSTER: it gets a new certificate for that name.
certify() {
	on arbiter cp /etc/corosync/qnetd/nssdb/qnetd-cacert.crt /lab/ &&
		on "$1" sh -ec "rm -rf $nssdb
			corosync-qdevice-net-certutil -i -c /lab/qnetd-cacert.crt
			corosync-qdevice-net-certutil -r -n $2
			cp $nssdb/qdevice-net-node.crq /lab/" &&
		on arbiter sh -ec "corosync-qnetd-certutil -s -c /lab/qdevice-net-node.crq -n $2
			cp /etc/corosync/qnetd/nssdb/cluster-$2.crt /lab/" &&
		on "$1" corosync-qdevice-net-certutil -M -c "/lab/cluster-$2.crt"
}
