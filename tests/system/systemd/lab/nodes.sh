# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios with two to four nodes and without Pacemaker. They need `own-cluster`.

: "${lab:?}" "${conf:?}" "${shared:?}" "${here:?}"
. "$here/lab/change.sh"
# shellcheck disable=SC2034 # for install_qarb
from_source=yes
nodes=()

# each NODE... -- FUNCTION ARGUMENT...: call it for these nodes at the same time. The node is its first argument.
each() {
	local -a some=() pids=()
	local node pid result=0
	while [ "$1" != -- ]; do
		some+=("$1")
		shift
	done
	for node in "${some[@]}"; do
		"$2" "$node" "${@:3}" &
		pids+=($!)
	done
	for pid in "${pids[@]}"; do
		wait "$pid" || result=1
	done
	return $result
}

# all FUNCTION ARGUMENT...: the same for all nodes of make_nodes.
all() { each "${nodes[@]}" -- "$@"; }

# print_conf COUNT QUORUM-LINES TOTEM-LINES
print_conf() {
	local i
	printf 'totem {\n    version: 2\n    cluster_name: lab\n    transport: knet\n    token: 5000\n'
	printf '    crypto_cipher: aes256\n    crypto_hash: sha256\n%b}\nnodelist {\n' "$3"
	for ((i = 1; i <= $1; i++)); do
		printf '    node {\n        ring0_addr: %s\n        name: node%d\n        nodeid: %d\n    }\n' \
			"$(awk -v name="node$i" '$2 == name { print $1 }' "$lab/hosts")" $i $i
	done
	printf '}\nquorum {\n    provider: corosync_votequorum\n%b}\nlogging {\n    to_syslog: yes\n}\n' "$2"
}

prepare_node() {
	boot "$1" && { on "$1" test -e /usr/sbin/labsampler || { install_qarb "$1" && start_sampler "$1"; }; } &&
		clear_node "$1" && add_authkey "$1" &&
		on "$1" sh -c "systemctl stop corosync && systemctl reset-failed && cp /lab/first.conf $conf"
}

has_members() { [ "$(on "$1" corosync-quorumtool -l | grep -c '^ *[1-9]')" = "$2" ]; }

# make_nodes COUNT QUORUM-LINES [TOTEM-LINES]: a new cluster of the first nodes, and two empty witnesses.
make_nodes() {
	mapfile -t nodes < <(seq -f 'node%g' "$1")
	print_conf "$1" "$2" "${3:-}" >"$shared/first.conf"
	step "$1 nodes have qarb and corosync.conf" all prepare_node
	step "the witnesses are empty" each arbiter arbiter2 -- clear_witness
	step "they get their command" each arbiter arbiter2 -- add_witness
	step "corosync starts" all on systemctl enable --now corosync
	step "all nodes are members" within 60 all has_members "$1"
	step "they have quorum" within 60 all quorate
}

# make_qdevice_nodes COUNT ALGORITHM [TOTEM-LINES]: the same, with a corosync-qdevice that votes.
make_qdevice_nodes() {
	local votes=1 net="            # the third machine\n            tls: off\n            host: arbiter.example.org\n"
	[ "$2" != lms ] || votes=$(($1 - 1))
	make_nodes "$1" "    device {\n        votes: $votes\n        model: net\n        net {\n$net            algorithm: $2\n        }\n    }\n" "${3:-}"
	step "corosync-qnetd runs" on arbiter systemctl start corosync-qnetd
	step "corosync-qdevice starts" all on systemctl enable --now corosync-qdevice
	step "it votes" within 90 all qnetd_votes
}

tally() { on "$1" corosync-quorumtool -s | grep -E '^(Nodes|Expected votes|Total votes|Quorum|Flags):' | tr -s ' '; }
quorum_is() { tally "$1" | grep "^Quorum: $2 "; }
has_key() { on "$1" corosync-cmapctl -g "quorum.device.qarb.$2" | grep "= $3\$"; }
settings() { on "$1" grep -v config_version "$conf" && tally "$1"; }
# save_settings NODE NAME, has_settings NODE NAME: corosync.conf and the votes.
save_settings() { settings "$1" >"$lab/$1.$2"; }
has_settings() { settings "$1" | diff "$lab/$1.$2" -; }

watch_quorum() { step "a new record of quorum begins" each "$@" -- forget_quorum; }
no_loss() { step "no loss of quorum on $*" each "$@" -- kept_quorum; }

# never_quorate NODE: not since its corosync last started.
never_quorate() {
	await_sample "$1" && awk '/^U / { had = 0 } /^[QV] .* quorate=1 / { had = 1 } END { exit had }' "$shared/$1.quorum"
}

# answers STATUS TEXT NODE ARGUMENT...: qarbctl prints the text, and ends with that status.
answers() {
	local output status
	output=$(on "$3" qarbctl "${@:4}" 2>&1)
	status=$?
	echo "$output"
	grep -qF -e "$2" <<<"$output" && [ $status = "$1" ] && told echo "$output" >/dev/null
}

# start_cut_off NODE: it boots, and reaches the witnesses but no other node. Its corosync starts only after the cut.
start_cut_off() {
	step "$1 boots" power_on "$1"
	step "it is cut off from the other nodes" cables down "$1" 0 1
	step "its cluster starts" on "$1" systemctl start corosync qarbd
}

# switch_off NODE MEMBERS: it loses power, and that many members stay. Its cluster will not start with the next boot.
switch_off() {
	step "the cluster of $1 is not to start at boot" on "$1" systemctl disable corosync qarbd
	step "$1 loses power" power_off "$1"
	step "node1 notices that" within 60 has_members node1 "$2"
}

has_usual_votes() { ! on "$1" grep quorum_votes "$conf"; }
has_file_of_node1() { [ "$(on node1 cat "$conf")" = "$(on "$1" cat "$conf")" ]; }

# catches_up NODE MEMBERS: it has missed a change, and is a member again.
catches_up() {
	step "$1 joins" within 60 has_members node1 "$2"
	step "health on node1 names the command" within 30 answers 0 "do:      run 'qarbctl arbiter sync'" node1 health
	step "so does health on $1" within 30 answers 0 "run 'qarbctl arbiter sync'" "$1" health
	step "that command gives it the vote" answers 0 "$1 is up to date, and has the vote" node1 arbiter sync --yes
	step "it has the new file" has_file_of_node1 "$1"
	step "health no longer names the command" within 30 not answers 0 'arbiter sync' node1 health
}
