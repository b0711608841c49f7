# SPDX-License-Identifier: GPL-2.0-or-later
#
# With PAF, a standby that lagged waits for the primary after a power cut, and a last node that crashes serves again.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

last_node_crashes() {
	sleep 5 # until it has the long lease
	step "node2 loses power" lose_power node2
	# shellcheck disable=SC2034 # for logged
	began=$EPOCHSECONDS
	step "it boots" switch_on node2
	step "it is told to start: $*" on node2 "$@"
	step "health says what Pacemaker waits for" within 10 health_has node2 'Pacemaker starts when this node has quorum'
	step "node2 is the primary again" within 180 is_writable node2
	step "it has not fenced itself" nobody_fenced_itself
	step "it has not blamed the witness" not logged node2 qarbd 'no majority of arbiters'
}

make_database witness:arbiter.example.org
step "cold_start is last" set_key cold_start last
step "the primary has a weight" set_key workload auto
start_at_boot

power_fails_with_lag
primary_returns 1

power_fails_with_lag
step "node2 loses power again" lose_power node2
standby_waits
step "a stop of the cluster ends the wait" on node2 sh -c 'pcs cluster stop --force && ! test -e /run/qarb-wait/reason'
step "and starts nothing" throughout 3 stopped node2 pacemaker corosync
step "a start by hand returns" on node2 timeout 40 pcs cluster start
step "and waits too" within 30 waits_for node2 node1
step "the waiting process crashes while it blocks a start" on node2 sh -ec \
	'systemctl stop pacemaker; systemctl --no-block start pacemaker; sleep 4; systemctl kill --kill-who=control -s KILL pacemaker'
step "Pacemaker does not start" throughout 5 not on node2 pidof pacemakerd
primary_returns 2

primary_is_late 3

power_fails_with_lag
step "a dry run ends no wait" on node2 sh -c 'qarbctl alone --others-are-off --dry-run && sleep 2 && test -e /run/qarb-wait/reason'
step "the administrator gives node1 up" on node2 qarbctl alone --others-are-off --yes
step "node2 is promoted" within 120 is_writable node2

last_node_crashes true
step "cold_start is any, and the cluster does not start at boot" on node2 sh -ec \
	"sed -i 's/cold_start: last/cold_start: any/' ${conf:?}; pcs cluster disable; systemctl disable corosync-qdevice"
last_node_crashes timeout 40 pcs cluster start
