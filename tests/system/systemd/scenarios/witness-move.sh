# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness shows the vote from inside its unit, and is moved as witness.md says. No node needs a command.
# Needs: own-cluster

shows_vote() { on arbiter qarb-witness status lab | grep 'nodes 1,2 have the vote'; }

make_cluster
add_qarb
step "the witness shows who has the vote" within 10 shows_vote
pids=$(main_pid node1 && main_pid node2)

step "the service is disabled" follow doc/arbiters/witness.md arbiter '^systemctl disable --now qarb-witness'
step "the witness is exported" follow doc/arbiters/witness.md arbiter '^qarb-witness export '
step "both nodes lose the vote" within 60 both lacks_vote
step "the old place does not start" not on arbiter systemctl start qarb-witness
step "its log says why" within 10 logged arbiter qarb-witness 'this witness was exported' @0

step "the machine is like a new one" on arbiter sh -c \
	'systemctl stop qarb-witness && rm -r /var/lib/qarb-witness /var/lib/private/qarb-witness'
step "the witness is imported" follow doc/arbiters/witness.md arbiter '^qarb-witness import '
step "the service is enabled" follow doc/arbiters/witness.md arbiter '^systemctl enable --now qarb-witness'
step "both nodes have the vote" within 30 both votes
step "the witness shows that" within 10 shows_vote
step "no qarbd was restarted" test "$pids" = "$(main_pid node1 && main_pid node2)"
steady
