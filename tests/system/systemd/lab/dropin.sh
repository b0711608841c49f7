# SPDX-License-Identifier: GPL-2.0-or-later
#
# For the scenarios dropin-*: qarbd in the place of corosync-qdevice.

# shellcheck source=../lab/change.sh
. "${here:?}/lab/change.sh"
: "${lab:?}" "${conf:?}"

# shellcheck disable=SC2034 # for install_qarb
from_source=yes
third=arbiter.example.org

# make_pcs_pair: as the manual of pcs says, with TLS. Debian's package has made certificates, which pcs must make itself.
make_pcs_pair() {
	make_cluster --enable
	step "pcsd runs on the third machine" start_pcsd arbiter
	step "pcs sets corosync-qnetd up" on arbiter sh -c 'pcs qdevice destroy net && pcs qdevice setup model net --enable'
	step "it starts, as Debian's user for it" on arbiter sh -c 'chown -R coroqnetd /etc/corosync/qnetd && pcs qdevice start net'
	step "pcs knows that machine" within 30 pcs host auth $third -u hacluster -p lab
	step "pcs adds the device" pcs quorum device add model net host=$third algorithm=ffsplit
	step "corosync-qdevice votes" within 60 both qnetd_votes
	step "a new record of quorum begins" both forget_quorum
}

install_package() { told on "$1" sh -c 'cd ~/packages && dpkg --install ./qarb_*.deb ./qarb-qdevice_*.deb'; }
remove_package() { told on "$1" dpkg --remove qarb-qdevice; }

# restarts_with_pcs NODE: twice. The node must be idle.
restarts_with_pcs() {
	local try
	for try in first second; do
		step "pcs stops $1, the $try time" told on "$1" pcs cluster stop
		step "qarbd has stopped" stopped "$1" qarbd
		step "pcs starts it" told on "$1" pcs cluster start
		step "qarbd votes there" within 60 qarbd_votes "$1"
		step "Pacemaker runs there" within 120 nodes_are_online
	done
}

# What must stay byte for byte, and the processes that must not restart. pcsd keeps a numbered copy of each file that it gets.
untouched() {
	local node
	for node in node1 node2; do
		on $node sh -c "find /etc/corosync -type f ! -name 'corosync.conf.[0-9]*' -exec sha256sum {} + | sort && pidof corosync pacemakerd" || return 1
	done
	on arbiter sh -c 'find /etc -type f -exec sha256sum {} + | sort && pidof corosync-qnetd'
}
remember_untouched() { untouched >"$lab/untouched"; }
is_untouched() { untouched | diff "$lab/untouched" -; }

device_is_qdevice() { on "$1" corosync-quorumtool -s | grep -E '^ *0 +[0-9]+ +Qdevice$'; }
qarbd_votes() {
	votes "$1" && device_is_qdevice "$1" && on "$1" corosync-quorumtool -s | grep -E ' A,V,.*\(local\)' &&
		! on "$1" pgrep -x corosync-qdevic
}
# The times of qarbd must be gone from cmap.
stock_votes() { qnetd_votes "$1" && stopped "$1" qarbd && on "$1" corosync-qdevice-tool -sv | grep '^Sync HB interval:\s*30000ms'; }

# shows COMMAND...: it has the lines that pcs, crmsh and Proxmox VE read.
shows() {
	local output label
	output=$(told "$@") || return 1
	for label in 'Model:\s*Net' 'State:\s*Connected' 'Sync HB interval:\s*[0-9]*ms' 'Last poll call:.* (cast vote)' \
		'QNetd host:.*' 'Algorithm:.*' 'Tie-breaker:.*' 'vote: YES'; do
		grep -x "$label" <<<"$output" || return 1
	done
}

has_no_two_node() { ! on "$1" grep -E 'two_node: *1' "$conf"; }
has_no_delay() { ! on node1 cibadmin --query --scope configuration | grep -E '(pcmk_delay_max|priority-fencing-delay)" value="[1-9]'; }

# leaves_and_returns REMOVE ADD: node2 does, by these functions. The service is on node1, and stays there.
leaves_and_returns() {
	serve_on node1
	step "a new record of quorum begins" forget_quorum node1
	step "the cluster's tool removes node2" "$1"
	step "node1 has no two_node" has_no_two_node node1
	step "it has quorum" quorate node1
	step "the tool adds node2 again" "$2"
	step "qarbd votes on both nodes" within 120 both qarbd_votes
	step "the service runs" within 120 pacemaker_is_ready
	step "no node has two_node" both has_no_two_node
	step "fencing has no delay" has_no_delay
	step "node1 has never lost quorum" kept_quorum node1
	step "a new record of quorum begins" both forget_quorum
	undisturbed
}

# With a lock and a socket of its own, as on a node without qarbd. It registers before it reads its keys, and stays registered.
refuses_file() {
	on node2 timeout 20 corosync-qdevice -f -S lock_file=/tmp/other.pid,local_socket_file=/tmp/other.sock 2>&1 |
		grep 'tie_breaker must be'
}

# move_to_witness: on the third machine.
move_to_witness() {
	step "the witness gets its command" add_witness arbiter
	step "setup moves to the witness" change setup witness:$third
	step "both nodes use it" within 15 both uses "witness:$third"
	step "the device keeps its name" both qarbd_votes
	step "corosync-qdevice refuses this file" refuses_file
	step "corosync-qnetd stops" on arbiter systemctl disable --now corosync-qnetd
	steady
}
