# SPDX-License-Identifier: GPL-2.0-or-later
#
# What scenarios are written with: steps, the set-up, questions to the cluster, and its events.

# shellcheck source=tests/tools/tap/clock.sh
. "${BASH_SOURCE[0]%/*}/../../../tools/tap/clock.sh"
: "${lab:?}" "${shared:?}"
conf=/etc/corosync/corosync.conf
key=/var/lib/qarb-witness/tls/keys.psk

# ---- steps

# step TEXT COMMAND...: if the command fails, the scenario ends and has failed.
step() {
	echo "$(date +%T.%3N) $1"
	"${@:2}" >"$lab/output" 2>&1 </dev/null && return
	tail -n 20 "$lab/output" | sed 's/^/  | /'
	echo "failed: $1"
	exit 1
}

# skip REASON: this machine cannot run the scenario.
skip() {
	echo "$*"
	exit 77
}

# The next scenario gets a new cluster, because this one cannot be made as it was.
spend_cluster() { : >"$lab/spent"; }
is_spent() { [ -e "$lab/spent" ]; }

# within SECONDS COMMAND...: the command succeeds by then.
within() {
	local end=$(($(clock_s) + $1))
	until "${@:2}"; do
		[ "$(clock_s)" -lt $end ] || return 1
		sleep 0.5
	done
}

# throughout SECONDS COMMAND...: the command succeeds each time that it is tried.
throughout() {
	local end=$(($(clock_s) + $1))
	while "${@:2}"; do
		[ "$(clock_s)" -lt $end ] || return 0
		sleep 1
	done
	return 1
}

not() { ! "$@"; }

# both FUNCTION ARGUMENT...: call it for node1 and node2 at the same time. The node is its first argument.
both() {
	local first result=0
	"$1" node1 "${@:2}" &
	first=$!
	"$1" node2 "${@:2}" || result=1
	wait "$first" && return $result
}

# The scenarios suit the pages of this tree, also when they test the programs of another commit.
pages=$(realpath "${BASH_SOURCE[0]%/*}/../../../..")

# follow PAGE MACHINE PATTERN [WORD]: run the first command of the page that matches, with WORD at its end.
# The cluster that the manual calls web is called lab here. In a manual page, a line that ends with \e is continued.
follow() {
	local command
	command=$(sed -z 's/\\e\n *//g' "$pages/$1" | sed -n 's/^    //p' | grep -m 1 -e "$3") || return 1
	command=${command//web/lab}
	echo "$2# $command ${4:-}"
	on "$2" sh -c "cd && ${command//DEVICE//dev/disk/by-id/san1} ${4:-}"
}

# ---- questions

pcs() { on node1 pcs "$@"; }
status_has() { on "$1" qarbctl status | grep -e "$2"; }
votes() { status_has "$1" '^vote: YES'; }
lacks_vote() { status_has "$1" '^vote: NO'; }
quorate() { on "$1" corosync-quorumtool -s | grep '^Quorate: *Yes'; }
serves() { on "$1" test -e /run/app; }
stopped() { ! on "$1" systemctl is-active "${@:2}" | grep -qvx inactive; }
main_pid() { on "$1" systemctl show --value -p MainPID "${2:-qarbd}"; }
other() { if [ "$1" = node1 ]; then echo node2; else echo node1; fi; }
serving() { if serves node1 2>/dev/null; then echo node1; else echo node2; fi; }
idle() { other "$(serving)"; }

# logged MACHINE UNIT TEXT [SINCE]: by default since the scenario began.
logged() { on "$1" journalctl --no-pager -u "$2" --since "${4:-@${began:?}}" | grep -F "$3"; }

nodes_are_online() { on node1 crm_mon -1 | grep 'Online: \[ node1 node2 \]'; }
pacemaker_is_ready() {
	local state
	state=$(on node1 crm_mon -1) && grep 'Online: \[ node1 node2 \]' <<<"$state" && grep 'app.*Started' <<<"$state" &&
		on node1 crm_resource --wait --timeout=30s
}
healthy() { within 120 both votes && within 120 pacemaker_is_ready && both on systemctl is-active qarb-fence-bridge; }

# ---- events: "app starts on NODE", "app stops on NODE", "NODE fences NODE", "MACHINE goes down"

new_events() { tail -n "+$(($(<"$lab/seen") + 1))" "$shared/events"; }
forget_events() { wc -l <"$shared/events" >"$lab/seen"; }

# happened EVENT...: these are all events since the last call, in any order.
happened() {
	local events
	events=$(new_events)
	printf 'expected: %s\n' "${@:-nothing}"
	echo "${events:-no event}"
	[ "$(cut -d ' ' -f 2- <<<"$events" | sort)" = "$(printf '%s\n' "$@" | sort)" ] &&
		echo $(($(<"$lab/seen") + $#)) >"$lab/seen"
}

undisturbed() { step "nobody was fenced, and the service was not touched" happened "$@"; }

# recovers EVENT...: the cluster becomes healthy, and nothing but these events has happened.
recovers() {
	step "both nodes have the vote, and the service runs" healthy
	undisturbed "$@"
}

# vacates NODE COMMAND...: the command takes the node out of service. If the service ran there, it moves once.
vacates() {
	local -a move=()
	! serves "$1" || move=("app stops on $1" "app starts on $(other "$1")")
	step "$1: ${*:2}" "${@:2}"
	step "the other node serves" within 60 serves "$(other "$1")"
	step "the service moved only if it had to" happened "${move[@]}"
}

# serve_on NODE
serve_on() {
	serves "$1" && return
	vacates "$(other "$1")" on "$1" crm_resource --resource app --move --node "$1"
	step "the constraint of the move is removed" on "$1" crm_resource --resource app --clear
}

# both_orders FUNCTION: call it with the serving and the idle node, then with the idle and the serving node.
both_orders() {
	"$1" "$(serving)" "$(idle)"
	"$1" "$(idle)" "$(serving)"
}

# in_turn FUNCTION: call it for one node after the other, in both orders.
in_turn() {
	local role first
	for role in serving idle; do
		first=$($role)
		"$1" "$first"
		"$1" "$(other "$first")"
	done
}

# ---- quorum: the sampler of tests/cts runs on each node, and writes what corosync announces and answers

start_sampler() {
	put "$1" /usr/sbin "$lab/trees/helpers/labsampler" && on "$1" sh -e -c "
		cat >/etc/systemd/system/sampler.service <<-END
			[Service]
			ExecStart=/usr/sbin/labsampler /lab/$1.quorum 100
			[Install]
			WantedBy=multi-user.target
		END
		systemctl enable --now sampler"
}

samples() { grep -c '^I ' "$shared/$1.quorum"; }
has_more_samples() { [ "$(samples "$1")" -gt "$2" ]; }
await_sample() { within 20 has_more_samples "$1" "$(samples "$1")"; }
forget_quorum() { await_sample "$1" && wc -l <"$shared/$1.quorum" >"$lab/$1.seen"; }

# kept_quorum NODE: ever since forget_quorum. libquorum announces each loss, however short, as it does to Pacemaker.
# Only announcements count: on a busy machine, votequorum's flag can be off during a synchronisation and never be announced.
# The sampler must have been listening: it must not have lost corosync, and it must still be running.
kept_quorum() {
	await_sample "$1" && awk -v seen="$(<"$lab/$1.seen")" -v node="$1" '
		NR <= seen { if (/^Q /) lost = / quorate=0 /; next }
		NR == seen + 1 && lost { print node ": it had no quorum at the beginning" }
		/^[LU] / || /^[QV] .* quorate=0 / { print node ": " $0; lost = 1 }
		END { exit lost }' "$shared/$1.quorum"
}

# steady: nothing that a user of the cluster would notice has happened.
steady() {
	step "no node has lost quorum" both kept_quorum
	undisturbed "$@"
}

# ---- changes

# reconfigure SCRIPT: edit corosync.conf with sed, and reload it as qarbctl-setup(8) says.
reconfigure() { both on sed -i -e "$1" $conf && on node1 qarbctl check && on node1 corosync-cfgtool -R; }

# set_key KEY VALUE: in the section qarb.
set_key() { reconfigure "/^\s*$1:/d; s/^\s*qarb {/&\n$1: $2/"; }

# copy_key NODE [FILE-ON-THE-WITNESS NAME-ON-THE-NODE]: by default the shared key.
copy_key() {
	on arbiter cat "${2:-$key}" | on "$1" sh -c "umask 077 && mkdir -p /etc/qarb/tls && cat >/etc/qarb/tls/${3:-keys.psk}"
}
copy_cluster_key() { copy_key "$1" "${key%/*}/cluster-lab.psk" arbiter.example.org.psk; }

# ---- set-up

# sshd MACHINE on|off
sshd() { if [ "$2" = on ]; then on "$1" systemctl enable --now ssh; else on "$1" systemctl disable --now ssh; fi; }
boot() { power_on "$1" && sshd "$1" on; }
start_pcsd() { on "$1" sh -c 'echo hacluster:lab | chpasswd && systemctl enable --now pcsd'; }

# One call of cibadmin, because each call of pcs takes seconds.
add_resources() {
	on node1 cibadmin --modify --allow-create --scope resources --xml-text '<resources>
		<primitive id="fence" class="stonith" type="fence_lab"><instance_attributes id="fence-options">
			<nvpair id="fence-hosts" name="pcmk_host_list" value="node1 node2"/>
		</instance_attributes></primitive>
		<primitive id="app" class="ocf" provider="lab" type="app"><meta_attributes id="app-meta">
			<nvpair id="app-stickiness" name="resource-stickiness" value="1000"/>
		</meta_attributes></primitive>
	</resources>'
}

# add_authkey NODE: for a cluster that is made without pcs and crm. Its networks are private, so the key is no secret.
add_authkey() { on "$1" sh -c 'umask 377 && printf %0256d 0 >/etc/corosync/authkey'; }
is_encrypted() { on node1 corosync-cmapctl -g totem.crypto_cipher | grep aes256; }
links_are_up() { [ "$(on node1 corosync-cfgtool -n | grep -c 'enabled connected')" = "$1" ]; }

# A new Pacemaker waits for dc-deadtime, 20 s by default, before it elects a controller. It reads that time at its start.
shorten_first_election() {
	# shellcheck disable=SC2016 # for the shell of the node
	on "$1" env CIB_file=/var/lib/pacemaker/cib/cib.xml sh -e -c '
		rm -f "$CIB_file"*
		cibadmin --empty >"$CIB_file"
		crm_attribute --name dc-deadtime --update 2s
		chown -R hacluster:haclient "${CIB_file%/*}"'
}

make_with_pcs() {
	step "pcsd runs" both start_pcsd
	# The unit of pcsd 0.12 is active a moment before it answers.
	step "pcs knows the nodes" within 30 pcs host auth node1 node2 -u hacluster -p lab
	step "pcs makes a cluster" pcs cluster setup lab node1 addr=10.77.0.1 addr=10.78.0.1 \
		node2 addr=10.77.0.2 addr=10.78.0.2 "$@"
	step "its first election will be short" both shorten_first_election
	step "corosync starts" both on systemctl start corosync
	step "it has two links" within 30 links_are_up 2
	step "Pacemaker starts" both on systemctl start pacemaker
}

# Debian's crmsh 4.4 cannot run `crm cluster join`, which looks for the files of csync2 in the wrong place. So node2 is added
# by the functions that it would call. The file has one link, token 5000, expected_votes, and no names of nodes.
make_with_crmsh() {
	step "the nodes have no pcs" both on dpkg --remove pcs
	step "crm writes corosync.conf" on node1 crm cluster init -y -n lab -i eth0 corosync
	step "crm adds node2" on node1 python3 -c 'from crmsh import corosync
corosync.add_node_ucast(["10.77.0.2"])
corosync.set_value("quorum.expected_votes", "2")'
	step "node2 gets the files" on node1 sh -c 'crm corosync push node2 && scp -p /etc/corosync/authkey node2:/etc/corosync/'
	step "the first election will be short" both shorten_first_election
	step "crm starts the cluster" both on sh -c 'systemctl enable corosync pacemaker && crm cluster start'
}

# make_cluster [OPTION...]: what an administrator has before qarb. The options are for `pcs cluster setup`.
make_cluster() {
	step "the nodes boot" both boot
	step "the third machine boots" boot arbiter
	step "the nodes sample their quorum" both start_sampler
	"make_with_${tool:-pcs}" "$@"
	step "it encrypts its messages" is_encrypted
	# Until then, the controller that is elected can replace the CIB of node1 with its own.
	step "both nodes have joined" within 120 nodes_are_online
	step "dc-deadtime has its default again" within 120 on node1 crm_attribute --name dc-deadtime --delete
	step "it has fencing and a service" within 120 add_resources
	step "the service runs" within 120 pacemaker_is_ready
	step "the samplers work" both forget_quorum
	forget_events
}

# set_up MACHINE [TREE]: run setup/machine of the source that is tested, or of "previous".
set_up() {
	local -a role=(node arbiter.example.org)
	[ "$1" != arbiter ] || role=(witness)
	on "$1" sh -c "cd && ${2:-qarb}/setup/machine ${role[*]}"
}

# add_qarb [TREE]: by hand, with the commands that every release has.
add_qarb() {
	step "the third machine becomes a witness" set_up arbiter "$@"
	step "it makes a key" within 30 on arbiter test -s $key
	step "qarb is installed on the nodes" both set_up "$@"
	step "the witness gets a disk" follow doc/man/qarbctl-setup.8 node1 '^qarbctl disk init '
	step "pcs adds the quorum device" follow doc/man/qarbctl-setup.8 node1 '^pcs quorum device add '
	recovers
}
