# SPDX-License-Identifier: GPL-2.0-or-later
#
# From installed packages to the vote with two commands. Mistakes, a dry run and a second run change nothing.
# Needs: no-device

. "${here:?}/lab/change.sh"

refused() {
	step "$1" not told on node1 qarbctl setup "${@:2}"
	step "nothing has changed" as_before
}

remember
refused "setup refuses a witness that does not run" --yes witness:arbiter.example.org
step "the witness gets its command" add_witness arbiter
refused "setup refuses a name that does not exist" --yes witness:abriter.example.org
refused "setup does nothing without an answer" witness:arbiter.example.org
step "node2 cannot reach the witness" cables down node2 2
refused "setup refuses a witness that one node does not reach" --yes witness:arbiter.example.org
step "node2 reaches it again" cables up node2 2
step "a dry run shows the plan" steps_of setup witness:arbiter.example.org
step "nothing has changed" as_before

step "a node gets its command" typed doc/arbiters/witness.md '^qarbctl setup witness:'
arrived arbiter.example.org
step "the cluster is healthy" within 30 eval "told on node1 qarbctl health | grep HEALTHY"
step "it has chosen who may start, and which node wins" [ "$(on node2 grep -cE 'cold_start: last|workload: auto' "${conf:?}")" = 2 ]

remember
pid=$(main_pid node1)
step "the same command succeeds on the other node" told on node2 qarbctl setup --yes witness:arbiter.example.org
step "nothing has changed" as_before
step "qarbd was not restarted" test "$pid" = "$(main_pid node1)"
steady
