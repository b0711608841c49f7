# SPDX-License-Identifier: GPL-2.0-or-later
#
# For the scenarios confined-*: a pair without Pacemaker, installed from the packages.

. "${here:?}/lab/nodes.sh"

install_qarb() {
	local packages='./qarb_*.deb ./qarb-pacemaker_*.deb'
	[[ $1 == node* ]] || packages='./qarb-witness_*.deb'
	on "$1" sh -c "cd ~/packages && dpkg --install $packages"
}

# workers_are NODE USERS: in alphabetical order.
workers_are() { told on "$1" ps -o user= -C qarbd-disk0,qarbd-disk1,qarbd-disk2 | sort | xargs | grep -x "$2"; }
worker_pids() { on node1 pgrep qarbd-disk && on node2 pgrep qarbd-disk; }

is_filtered() {
	local pids pid
	pids=$(on "$1" pgrep '^qarbd-(decider|voter|service|disk)') || return 1
	for pid in $pids; do
		on "$1" grep -x 'Seccomp:.2' "/proc/$pid/status" || return 1
	done
}

# is_confined NODE USERS
is_confined() {
	step "the workers run as: $2" workers_are "$@"
	step "no child can start a program" is_filtered "$1"
	step "no step was left out" not logged "$1" qarbd 'not fully confined'
}

replaces_stopped_worker() {
	step "a worker without root is stopped" on node1 sh -c "kill -STOP \$(pgrep -n -u qarbd)"
	step "the supervisor replaces it" within 20 logged node1 qarbd 'signal=9: started again'
	step "both nodes have the vote" within 60 both votes
}

survives_node2() {
	step "node2 loses power" power_off node2
	step "node1 is alone" within 60 has_members node1 1
	step "it has the vote" within 60 votes node1
	no_loss node1
}
