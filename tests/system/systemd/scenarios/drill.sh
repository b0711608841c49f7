# SPDX-License-Identifier: GPL-2.0-or-later
#
# The drills do what they predict, also through ssh, and a hang ends when the command is killed.

drill() { deadline=200 on "$1" qarbctl drill --yes "${@:2}"; }
here=$(serving) there=$(idle)

step "the shells of the nodes print something" both on sh -c 'echo "printf Welcome" >/root/.bashrc'
step "$here loses its arbiter for a while" drill "$here" arbiter
steady

step "a drill is killed while Pacemaker hangs on $there" \
	not on "$here" interrupt KILL '       0.0 s' qarbctl drill --yes hang "$there"
step "Pacemaker goes on there" within 10 on "$here" crmadmin --timeout=3s --status "$there"
step "it is not evicted" throughout 80 happened
steady

# This cluster has no workload, so the lowest node id wins a split.
serve_on node1
for fault in hang split; do
	step "the cluster is healthy" within 60 eval "on node1 qarbctl health | grep HEALTHY"
	# Pacemaker stops on a node that is back before it hears of its own fencing.
	step "node2 will stay off when it is fenced" touch "${shared:?}/node2.off"
	step "drill $fault node2" drill node1 "$fault" node2
	step "node2 boots" power_on node2
	recovers "node1 fences node2" "node2 goes down"
done
step "the shells are silent again" both on rm -f /root/.bashrc
