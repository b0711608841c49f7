# SPDX-License-Identifier: GPL-2.0-or-later
#
# A change says what it waits for: the command of another node, or the end of the rest of a node that has lost power.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

has_said() { [ "$(grep -c "^note: $2" "${lab:?}/said")" -ge "$1" ]; }
recorded() { "$@" >"$lab/said"; }
answers_late() { (sleep 8 && echo y) | on node2 script -qec "qarbctl set --no-ssh cold_start=any" /dev/null; }

make_nodes 2 '    two_node: 1\n    wait_for_all: 0\n'
step "setup takes the witness" change setup witness:arbiter.example.org

answers_late >/dev/null &
late=$!
step "without ssh, the administrator of node2 answers late" recorded change set --no-ssh cold_start=any
step "node1 has named that node" has_said 1 'waiting for the command on node2'
step "that command has succeeded too" wait $late

step "the cluster rests" within 90 eval 'on node2 qarbctl status --verbose | grep "^rest: resting"'
switch_off node2 1
step "the witness is replaced" recorded change arbiter replace --others-are-off witness witness:arbiter2.example.org
step "the command has named its wait before and after the plan" has_said 2 'node1: waiting for the arbiters to show'
