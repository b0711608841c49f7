# SPDX-License-Identifier: GPL-2.0-or-later
#
# The clusters that scenarios share. A scenario gets one of them, and the next scenario must find it in the same state.

: "${lab:?}" "${shared:?}" "${conf:?}"

restore_conf() {
	on "$1" cmp "$conf" /lab/corosync.conf || { both on cp /lab/corosync.conf "$conf" && on "$1" corosync-cfgtool -R; }
}

# ---- a cluster without a quorum device, on which qarb is only installed

install_qarb() {
	local packages='./qarb_*.deb ./qarb-pacemaker_*.deb'
	[[ $1 == node* ]] || packages='./qarb-witness_*.deb'
	if [ -z "${from_source:-}" ]; then
		on "$1" sh -c "cd ~/packages && dpkg --install $packages"
	elif [[ $1 == node* ]]; then
		on "$1" make -s -C /root/qarb install prefix=/usr
	else
		on "$1" make -s -C /root/qarb install-witness prefix=/usr
	fi && on "$1" systemctl daemon-reload
}

qnetd_votes() { on "$1" corosync-quorumtool -s | grep -E ' A,V,.*\(local\)' && on "$1" pgrep -x corosync-qdevic; }

# The keys that pcs and crm write. TLS is off, because both tools take a minute to make the certificates.
write_qdevice() {
	on "$1" sed -i -e '/two_node:/d; s/expected_votes: 2/expected_votes: 3/; /provider:/r /dev/stdin' "$conf" <<-END
		    device {
		        votes: 1
		        model: net
		        net {
		            tls: off
		            host: arbiter.example.org
		            algorithm: ffsplit
		            tie_breaker: lowest
		        }
		    }
	END
}

add_qdevice() {
	on arbiter systemctl start corosync-qnetd && both write_qdevice && on node1 corosync-cfgtool -R &&
		both on systemctl enable --now corosync-qdevice && within 60 both qnetd_votes
}

clear_node() {
	on "$1" sh -e -c '
		systemctl disable --now qarbd qarb-fence-bridge corosync-qdevice
		rm -rf /etc/systemd/system/corosync-qdevice.service* /etc/qarb /var/lib/qarb/*
		systemctl daemon-reload'
}

clear_witness() {
	is_down "$1" || on "$1" sh -e -c '
		[ ! -e /usr/sbin/qarb-witness ] || systemctl disable --now qarb-witness
		rm -rf /var/lib/qarb-witness /var/lib/private/qarb-witness'
}

# Back to installed packages: no device, no keys, no disks, and no witness that runs.
start_over() {
	local name
	step "the nodes stop their quorum device" both clear_node
	step "corosync.conf has no device" both restore_conf
	step "no unit counts as failed" both on systemctl reset-failed
	for name in arbiter arbiter{2,3,4}; do
		step "$name is empty" clear_witness "$name"
	done
	step "both nodes have quorum" both quorate
	step "a new record of quorum begins" both forget_quorum
	undisturbed
}

# ---- play FILE

make_shared_cluster() {
	make_cluster --enable
	if [ "${kind:?}" = qarb ]; then
		add_qarb qarb
	else
		step "qarb is installed on the nodes" both install_qarb
		step "the witness is installed on the third machine" install_qarb arbiter
	fi
	step "corosync.conf is saved" on node1 cp "$conf" /lab/
}

# shellcheck disable=SC2034 # for the scenario
play() {
	began=$EPOCHSECONDS tool=pcs
	[ "${kind:?}" != crmsh ] || tool=crmsh
	if [ "$kind" = own ]; then
		spend_cluster
	elif [ ! -e "$shared/corosync.conf" ]; then
		make_shared_cluster
	fi
	[ "$kind" != qarb ] || step "a new record of quorum begins" both forget_quorum
	# shellcheck source=/dev/null
	. "$1"
	if is_spent; then
		return 0
	elif [ "$kind" = qarb ]; then
		step "corosync.conf is as before" restore_conf node1
		recovers
	else
		start_over
	fi
}
