# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios with the commands that change a cluster: qarbctl setup, arbiter, set, undo, remove and timing --apply.

: "${lab:?}" "${conf:?}"

# told COMMAND...: its output also goes into the log of the scenario.
exec 4>&1
told() {
	"$@" 2>&1 | tee >(sed 's/^/      /' >&4)
	return "${PIPESTATUS[0]}"
}

exits() {
	"${@:2}"
	[ $? = "$1" ]
}

change() { told on node1 qarbctl "$@" --yes; }
typed() { told follow "$1" node1 "$2" --yes; }

# add_witness MACHINE: the one command that a witness needs.
add_witness() {
	boot "$1" && { on "$1" test -e /usr/sbin/qarb-witness || install_qarb "$1"; } &&
		follow doc/arbiters/witness.md "$1" '^qarb-witness add '
}

# add_node3 ARGUMENT...: as procedures.md says, up to its start. The arguments are for `qarbctl node add`.
add_node3() {
	step "node3 boots" boot node3
	step "it gets qarb" install_qarb node3
	step "one command adds it" told follow doc/operate/procedures.md node1 '^qarbctl node add ' "--yes $*"
	step "it gets the files" follow doc/operate/procedures.md node1 '^scp '
}

# ---- the state of the cluster

# Everything that a change touches on a node, without the times and counters.
state_of() {
	on "$1" sh -c "
		hostname
		cat $conf
		corosync-cmapctl quorum. totem.token runtime.config.totem.token runtime.votequorum.two_node |
			grep -v '^quorum.cancel_wait_for_all'
		corosync-quorumtool -s | grep -E '^(Expected votes|Total votes|Quorum|Flags):'
		systemctl show -p Id -p ActiveState -p UnitFileState -p FragmentPath qarbd qarb-fence-bridge corosync-qdevice
		find /etc/qarb -type f -exec md5sum {} + 2>/dev/null | sort
		ls -d /var/lib/qarb/change 2>/dev/null
		cibadmin --query --scope crm_config | grep 'maintenance-mode.*true'
		exit 0"
}
state() { state_of node1 && state_of node2; }
remember() { state >"$lab/before"; }
as_before() { state | diff "$lab/before" -; }

# The keys stay, so that qarb can come back.
remember_before_setup() { state | grep -v ' /etc/qarb/' >"$lab/before-setup"; }
as_before_setup() { state | grep -v ' /etc/qarb/' | diff "$lab/before-setup" -; }

same_conf() { [ "$(on node1 cat "$conf")" = "$(on node2 cat "$conf")" ]; }
is_finished() { ! state | grep -e '^/var/lib/qarb/change' -e maintenance-mode -e masked; }
starts_at_boot() { on "$1" systemctl is-enabled qarbd && on "$1" systemctl is-active qarb-fence-bridge; }

# uses NODE TEXT...: qarbd has one arbiter for each text, and all of them grant the vote.
uses() {
	local status text
	status=$(on "$1" qarbctl status)
	echo "$status"
	grep -q "^arbiters: $(($# - 1)) of $(($# - 1)) grant" <<<"$status" || return 1
	for text in "${@:2}"; do
		grep -q "$text.*: in use" <<<"$status" || return 1
	done
}

# arrived TEXT...: a change has just ended, and the cluster has these arbiters.
arrived() {
	step "both nodes have the vote" both votes
	step "both nodes use: $*" within 15 both uses "$@"
	step "they have the same corosync.conf" same_conf
	step "nothing of the change is left over" is_finished
	step "qarbd is enabled, and the fence bridge runs" both starts_at_boot
	steady
}

set_up_witness() {
	step "the witness gets its command" add_witness arbiter
	step "a node gets its command" typed doc/arbiters/witness.md '^qarbctl setup witness:'
	arrived arbiter.example.org
}

# restart_cluster: with the cluster's own tool, which must also stop and start qarbd.
restart_cluster() {
	local program=pcs
	[ "${tool:?}" = pcs ] || program=crm
	step "$program stops the cluster" on node1 $program cluster stop --all
	step "$program starts the cluster" on node1 $program cluster start --all
	step "both nodes have the vote, and the service runs" healthy
	step "nobody was fenced" not eval 'new_events | grep -v " app "'
	forget_events
}

# ---- interruptions

# steps_of ARGUMENT...: the numbers of the steps in the plan of this command.
steps_of() { on node1 qarbctl "$@" --dry-run --verbose | sed -En 's/^  ([0-9]+)\. .*/\1/p' | grep .; }

# signalled SIGNAL STEP ARGUMENT...
signalled() { told on node1 interrupt "$1" "[$2/" qarbctl "${@:3}" --yes; }

# The last step can be over before the signal arrives.
killed() {
	signalled KILL "$@"
	case $? in
	137) ;;
	0) (($1 > last - ${kept:-1})) ;;
	*) false ;;
	esac
}

# interrupt_and_kill CHECK BACK ARGUMENT...: SIGINT or SIGTERM in any step leaves the cluster as before; only the last step
# is not undone, because the change already works. Then SIGKILL ends the command in each step. Each run takes up the work
# of the previous one, and a last run finishes the job. The function CHECK judges the result.
# The variable kept is the number of steps that are not undone, if that is more than one.
# With `run --finish-each`, the job is finished after every SIGKILL, and the function BACK returns to the beginning.
interrupt_and_kill() {
	local check=$1 back=$2 number last signals=(TERM INT)
	shift 2
	step "qarbctl $* has a plan" steps_of "$@"
	last=$(tail -n 1 "$lab/output")
	remember
	for ((number = 1; number <= last - ${kept:-1}; number++)); do
		step "SIG${signals[number % 2]} in step $number" exits 1 signalled "${signals[number % 2]}" $number "$@"
		step "the cluster is as before" within 15 as_before
	done
	for ((number = 1; number <= last; number++)); do
		step "SIGKILL in step $number" killed $number "$@"
		step "corosync notices its end" within 5 not eval 'on node1 corosync-cpgtool | grep qarbctl-change'
		[[ -n ${FINISH_EACH:-} || $number == "$last" ]] || continue
		step "the same command finishes the job" change "$@"
		"$check"
		((number == last)) || "$back"
	done
}

has_one() { arrived arbiter.example.org; }
left_for_qdevice() {
	step "corosync-qdevice votes on both nodes" both qnetd_votes
	step "both nodes are as they were before the setup" within 15 as_before_setup
	steady
}
has_three() { arrived arbiter{,2,3}.example.org; }

# power_off_in NODE STEP ARGUMENT...: the node loses power when the command on node1 begins that step.
power_off_in() {
	local line
	change "${@:3}" | while IFS= read -r line; do
		[[ $line != "[$2/"* ]] || power_off "$1"
	done
	[ "${PIPESTATUS[0]}" != 0 ] && is_down "$1"
}

# dies_in NODE STEP ARGUMENT...: when the node is back, the same command finishes the job. If it is node2, the command
# gives node1 quorum before it ends. The service may restart, because a node that dies while no device votes costs quorum.
dies_in() {
	step "$1 loses power in step $2 of: qarbctl ${*:3}" power_off_in "$@"
	if [ "$1" = node2 ]; then
		step "node1 has quorum" within 30 quorate node1
		step "it fences node2" within 60 eval 'new_events | grep "node1 fences node2"'
		step "it serves" within 60 serves node1
	fi
	step "$1 boots" power_on "$1"
	step "it joins" within 120 nodes_are_online
	step "the same command finishes the job" change "${@:3}"
	step "the service runs" within 60 pacemaker_is_ready
	step "no other node was fenced" not eval "new_events | grep 'fences $(other "$1")'"
	forget_events
	step "a new record of quorum begins" both forget_quorum
}
