# SPDX-License-Identifier: GPL-2.0-or-later
#
# A new user types tutorial.md: from corosync-qdevice to a failover, a failback and remove.
# Needs: own-cluster

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

typed_count=0

# transcript NUMBER: that command of the page with its prompt, and the output below it.
transcript() {
	awk -v wanted="$1" '
		/^node[12]# / { inside = ++count == wanted }
		/^```/ { inside = 0 }
		inside' "${lab:?}/trees/qarb/doc/start/tutorial.md"
}

# types PATTERN...: the next command of the page, with y for its question. Each pattern must match in its output, and
# also in the output that the page shows. The log of the scenario gets the real transcript.
types() {
	local line node shown output pattern
	typed_count=$((typed_count + 1))
	line=$(transcript $typed_count | head -n 1)
	shown=$(transcript $typed_count | tail -n +2)
	node=${line%%#*}
	told echo "$line"
	output=$(echo y | told on "$node" script -qec "cd; ${line#*# }" /dev/null) || return 1
	for pattern in "$@"; do
		echo "the output and the page must have: $pattern"
		grep -qE -e "$pattern" <<<"$output" && grep -qE -e "$pattern" <<<"$shown" || return 1
	done
}

make_cluster --enable
step "the pair gets corosync-qdevice" add_qdevice
step "a new record of quorum begins" both forget_quorum
serve_on node2
step "the files are recorded" remember_untouched
step "node2 serves" types 'running on: node2'

step "node1 gets qarb" types 'qarb is installed'
step "node2 gets qarb" types 'qarb is installed'
step "setup takes over" types 'a split is won by .* the side with the services' 'until fencing begins .* 6.6 s' \
	'vote: YES on all nodes'
step "qarbd votes on both nodes" both qarbd_votes
step "no file has changed, and nothing was restarted" is_untouched
step "the cluster becomes healthy" types ': HEALTHY' 'the loss of node1 or node2' 'a network split \(node2 wins\)'
steady

step "node2 loses power" power_off node2
step "node1 takes over" within 60 serves node1
step "Pacemaker has finished" on node1 crm_resource --wait --timeout=60s
step "it shows the service there" types 'running on: node1'
step "history has the failover" types '^1 .* node2  died, hung or was cut off +app +.*[0-9] s' '^total: 1 outage'
step "timeline has the failover" types '^lost: node2' '^why: .*heard nothing more' '^away: app, ' 'Corosync waits for node2'
step "health names the missing node" types 'UNPROTECTED, but has quorum' 'node2 was fenced' 'if node2 is off, boot it'
step "only node2 was fenced" happened "node2 goes down" "node1 fences node2" "app starts on node1"

step "node2 boots" power_on node2
step "the cluster becomes healthy again" types ': HEALTHY'
undisturbed
step "the service moves back" types '^app runs on node2'
step "no constraint is left" not on node1 cibadmin --query --xpath //rsc_location
step "the service has moved once" happened "app stops on node1" "app starts on node2"

step "a new record of quorum begins" both forget_quorum
step "remove goes back" types '^qarb is removed: corosync-qdevice votes on all nodes'
step "corosync-qdevice votes on both nodes" both stock_votes
steady
step "the page has no other command" test -z "$(transcript $((typed_count + 1)))"
