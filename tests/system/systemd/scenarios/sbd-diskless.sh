# SPDX-License-Identifier: GPL-2.0-or-later
#
# With sbd and no disk, the last node survives after setup. A token that would reset the nodes is refused until sbd allows it.
# Needs: own-cluster

. "${here:?}/lab/sbd.sh"
. "${here:?}/lab/change.sh"
# shellcheck disable=SC2034 # for install_qarb
from_source=yes

apply() { on node1 qarbctl timing --apply --token 10000 --yes; }
# refuses TEXT COMMAND...
refuses() { ! "${@:2}" >"${lab:?}/said" 2>&1 && grep -F "$1" "$lab/said"; }
knet_waits() { on "$1" corosync-cmapctl -g runtime.config.totem.interface.0.knet_ping_timeout | grep "= $2\$"; }

make_cluster --enable
step "qarb is installed on the nodes" both install_qarb
step "sbd is enabled" both add_sbd 5
restart
step "the witness gets its command" add_witness arbiter
step "a setup with the profile cloud is refused" \
	refuses 'SBD_WATCHDOG_TIMEOUT = 5' change setup --profile=cloud witness:arbiter.example.org
step "the usual setup ends two_node" change setup witness:arbiter.example.org
serve_on node1
step "node2 loses power" power_off node2
step "node1 fences it" within 60 eval 'new_events | grep "node1 fences node2"'
step "sbd does not reset node1" throughout 20 serves node1
step "node2 boots" power_on node2
recovers "node2 goes down" "node1 fences node2"

step "a token of 10 s is refused" refuses 'SBD_WATCHDOG_TIMEOUT = 5' apply
step "the timeout is raised in sbd's file" both on sed -i 's/TIMEOUT=5/TIMEOUT=10/' /etc/default/sbd
step "the token is refused while the old sbd runs" refuses 'was edited after sbd started' apply
undisturbed
restart
step "both nodes have the vote" within 60 both votes
step "now the token is accepted" apply
step "knet has the timers of that token" both knet_waits 5000
step "both nodes keep the vote" throughout 20 both votes
undisturbed
