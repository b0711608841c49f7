# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios with their own cluster of two to four nodes. It runs only corosync, so it is up in seconds.

: "${lab:?}" "${shared:?}" "${conf:?}"
nodes=()

# each FUNCTION ARGUMENT...: like both, for the nodes in the array `nodes`.
each() {
	local node pid result=0 pids=()
	for node in "${nodes[@]}"; do
		"$1" "$node" "${@:2}" &
		pids+=($!)
	done
	for pid in "${pids[@]}"; do
		wait "$pid" || result=1
	done
	return $result
}

prepare_machine() {
	is_down "$1" || ! on "$1" test -e /etc/lab-prepared || return 0
	boot "$1" && from_source=yes install_qarb "$1" && { [[ $1 != node* ]] || start_sampler "$1"; } &&
		on "$1" touch /etc/lab-prepared
}

# plain_conf LINE...: with these lines in the section quorum.
plain_conf() {
	local node
	printf '%s\n' '# Written by hand.' 'totem {' '  version: 2' '  cluster_name: lab' '  config_version: 1' '}' 'nodelist {'
	for node in "${nodes[@]}"; do
		printf '  node {\n    ring0_addr: %s\n    name: %s\n    nodeid: %s\n  }\n' \
			"$(awk -v name="$node" '$2 == name { print $1 }' "$lab/hosts")" "$node" "${node#node}"
	done
	printf '%s\n' '}' 'quorum {' '  provider: corosync_votequorum' "${@/#/  }" '}' 'logging {' '  to_syslog: yes' '}'
}

stop_node() { is_down "$1" || { clear_node "$1" && on "$1" systemctl stop corosync; }; }
start_node() { on "$1" sh -c "cp /lab/plain.conf $conf && systemctl reset-failed && systemctl enable --now corosync"; }
tally() { on "$1" corosync-quorumtool -s | grep -E '^(Nodes|Expected votes|Total votes|Quorum|Flags):' | tr -s ' '; }
has_all_members() { tally "$1" | grep -x "Nodes: ${#nodes[@]}" && quorate "$1"; }

# plain_cluster COUNT LINE...: a new cluster in place of any earlier one, and an empty witness.
plain_cluster() {
	step "no earlier cluster runs" each stop_node
	mapfile -t nodes < <(seq -f 'node%g' "$1")
	plain_conf "${@:2}" >"$shared/plain.conf"
	step "$1 nodes have qarb" each prepare_machine
	step "the third machine has the witness" prepare_machine arbiter
	step "it is empty" clear_witness arbiter
	step "it gets its command" add_witness arbiter
	step "corosync starts" each start_node
	step "all nodes are members" within 60 each has_all_members
	step "the samplers work" each forget_quorum
}

# plain_qdevice_cluster COUNT ALGORITHM VOTES
plain_qdevice_cluster() {
	plain_cluster "$1" 'device {' "  votes: $3" '  model: net' '  net {' '    # the third machine' '    tls: off' \
		'    host: arbiter.example.org' "    algorithm: $2" '  }' '}'
	step "corosync-qnetd runs" on arbiter systemctl start corosync-qnetd
	step "corosync-qdevice starts" each on systemctl enable --now corosync-qdevice
	step "it votes" within 90 each qnetd_votes
}
