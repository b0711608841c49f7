# SPDX-License-Identifier: GPL-2.0-or-later
#
# Corosync is stopped on one node, and its qarbd with it. The other node survives 8 s without the witness.

for node in node2 node1; do
	vacates $node on $node systemctl stop pacemaker corosync
	step "its qarbd has stopped" stopped $node qarbd
	sleep 15
	step "the witness is away for 8 s" on arbiter sh -c 'systemctl stop qarb-witness; sleep 8; systemctl start qarb-witness'
	sleep 3
	undisturbed
	step "$node starts again" on $node systemctl start pacemaker
	recovers
done
