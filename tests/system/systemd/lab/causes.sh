# SPDX-License-Identifier: GPL-2.0-or-later
#
# For the scenarios timeline-*, which stage the causes that `qarbctl timeline` knows. One incident follows another on the same
# cluster, so each has the lines of the earlier ones in its journals. Each is also saved as a case for tests/golden/timeline.

. "${here:?}/lab/change.sh"
# shellcheck disable=SC2034 # for install_qarb
from_source=yes

# make_pair qnetd|witness
make_pair() {
	make_cluster --enable
	step "qarb is installed on the nodes" both install_qarb
	if [ "$1" = qnetd ]; then
		step "the cluster has corosync-qdevice" add_qdevice
		step "qarb takes over" change setup
	else
		step "the witness gets its command" add_witness arbiter
		step "qarb is set up" change setup witness:arbiter.example.org
	fi
}

dc() { on node1 crmadmin --quiet --dc_lookup 2>&1 | grep -x 'node[12]'; }
is_fenced() { new_events | grep "fences $1"; }
is_alone() { on "$1" corosync-quorumtool -s | grep '^Nodes: *1$'; }
is_whole() { both is_up && both votes && nodes_are_online; }

# incident NAME dc|other lost|survivor: wait for a whole cluster, and choose $lost and $survivor. The last word names the
# node that serves.
incident() {
	echo "---- $1"
	step "both nodes are online" within 180 is_whole
	step "the cluster is at rest" within 120 pacemaker_is_ready
	step "old failures are forgotten" on node1 crm_resource --cleanup
	step "there is a DC" within 60 dc
	lost=$(<"${lab:?}/output")
	[ "$2" = dc ] || lost=$(other "$lost")
	survivor=$(other "$lost")
	forget_events
	serve_on "${!3}"
	step "the cluster is at rest" within 120 pacemaker_is_ready
	incident=$1 incident_began=$EPOCHSECONDS
	# A machine of the test cluster would boot before the others have missed it.
	: >"${shared:?}/$lost.off"
}

logs_now() { logged "$1" "$2" "$3" "@$incident_began"; }

# fenced_and_back [SECONDS]: afterwards, the deciding line of $lost is in the journal of its previous boot.
fenced_and_back() {
	step "$lost is fenced" within "${1:-90}" is_fenced "$lost"
	step "$survivor is alone" within 30 is_alone "$survivor"
	step "it knows of the fencing" within 30 logs_now "$survivor" pacemaker "Peer $lost was terminated"
	step "$lost boots" power_on "$lost"
	step "it joins" within 180 is_whole
}

# answer OPTION...: prints the node and the code of each cause, and then the code of the obstacle, if there is one.
answer() {
	on "$survivor" qarbctl timeline --output-as=json "$@" | python3 -c 'import json, sys
answer = json.load(sys.stdin)
words = [word for cause in answer["causes"] for word in (cause["node"], cause["code"])]
print(*words, *([answer["obstacle"]["code"]] if answer.get("obstacle") else []))'
}

answers() { [ "$(answer "${@:2}" | tee /dev/stderr)" = "$1" ]; }

# A golden case has the lines of the programs that timeline reads, without the routine ones.
routine=(
	'\[(QB|WD|QUORUM|VOTEQ) *\]' 'Service engine' 'pmtud|MTU|best link|Configur|[Ii]nitializ|built-in|RLIMIT|crypto_nss.so|Completed service'
	'(controld|qarbd)\[[0-9]*\]: +(notice|warning): ' 'attrd.*(writer|attributes for|Node|Purged|Connecting|#[a-z]*[-_][a-z]*\[)'
	'notice: +(Additional|Starting Pacemaker [a-z]|Stopping|Connecting|Purged|Added|Pacemaker .* started|Node .* state)'
	'bridge.*(outage-|connected|not available|this node can|fencing is enabled)'
	'qarbd.*: (started|running in|lead|fence-bridge|disk-|corosync-|peer-alive|vote-awaits)'
	'systemd.*: (Start|Stopp|.*Deactivated|.*Consumed)' 'sbd.*(notice|sysrq|_stack_|sbd_mem|realtime|cgroup)'
)

journal_of() {
	journalctl --directory "$lab/$1/upper/var/log/journal" --quiet --output=short-unix --since "@$incident_began" \
		--identifier={corosync,pacemakerd,pacemaker-{attrd,controld,fenced,schedulerd},qarbd,qarb-fence-bridge,sbd,systemd} |
		awk '$3 !~ /^systemd/ || /corosync|pacemaker|sbd|Reached target sysinit/' | grep -Ev -f <(printf '%s\n' "${routine[@]}")
}

# names ALONE ALL: the codes that the survivor gives from its own records, and with the journals of all nodes.
names() {
	mkdir -p "${logs:?}/${name:?}/cases"
	{
		echo "-- $survivor: $lost $1"
		echo "-- all: $lost $2"
		journal_of node1
		journal_of node2
	} >"$logs/$name/cases/$incident.log"
	step "timeline" told on "$survivor" sh -c 'qarbctl history && qarbctl timeline | sed -n "1,/^$/p"'
	step "with all journals, the cause is $2" answers "$lost $2"
	step "$survivor alone says $1" answers "$lost $1" --config="${conf:?}"
}
