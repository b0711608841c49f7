# SPDX-License-Identifier: GPL-2.0-or-later
#
# `alone` starts a node that cold_start holds back, but not while the other node writes to the arbiter.

refuses() { on node1 qarbctl alone --others-are-off --yes 2>&1 | grep 'node 2 is not off'; }
as_before() { on node1 cmp "${conf:?}" /root/before.conf; }

step "cold_start is last" set_key cold_start last
step "the file is copied" on node1 cp "${conf:?}" /root/before.conf
vacates node1 pcs cluster stop node1

step "node1 is cut off from node2" cables down node1 0 1
step "its corosync starts" on node1 systemctl start corosync qarbd
step "the command sees node2 on the arbiter" within 30 refuses
step "all is as before" as_before

step "node2 loses power" power_off node2
step "node1 has its cables again" cables up node1 0 1
step "Pacemaker starts" pcs cluster start node1
step "node1 gets no quorum" throughout 20 not quorate node1
step "one command starts it" on node1 qarbctl alone --others-are-off --yes
step "it has the vote" votes node1
step "no file has changed" as_before
step "node1 serves" within 120 serves node1
step "a second run has nothing to do" on node1 sh -c 'qarbctl alone --others-are-off | grep "Nothing to do"'

step "node1 loses power" power_off node1
step "node1 boots" power_on node1
step "it had the vote last, so it serves again" within 180 serves node1
forget_events
step "node2 boots" power_on node2
recovers
