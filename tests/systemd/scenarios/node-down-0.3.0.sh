# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node with release 0.3.0 misses a change of the arbiter, and gets no vote from the old one.
# Needs: own-cluster source-0.3.0

[ -d "${lab:?}/trees/source-0.3.0" ] || skip "release 0.3.0 is not in the history of this repository"
. "${here:?}/lab/nodes.sh"

install_on_node2() { on node2 sh -e -c "make -s -C /root/$1 install prefix=/usr; systemctl daemon-reload; systemctl restart qarbd"; }

make_nodes 2 '    two_node: 1\n    wait_for_all: 0\n'
step "setup takes the witness" change setup witness:arbiter.example.org
step "rest_ms is removed, because release 0.3.0 refuses it" change set rest_ms=
step "node2 gets release 0.3.0" install_on_node2 source-0.3.0
step "it has the vote" within 60 votes node2
switch_off node2 1
step "the witness moves" change arbiter replace --others-are-off witness witness:arbiter2.example.org
watch_quorum node1
start_cut_off node2
step "it refuses the old witness" within 30 status_has node2 'retired from lab'
step "it gets no vote" throughout 20 not votes node2
step "it never had quorum" never_quorate node2
step "it has its cables again" cables up node2 0 1
step "it must be upgraded first" answers 1 'same release' node1 arbiter sync --yes
step "it is upgraded" install_on_node2 qarb
catches_up node2 2
no_loss node1
