# SPDX-License-Identifier: GPL-2.0-or-later
#
# A switch of the SAN fails, and the watchdogs reset no node. A node that loses both paths is reset.

cut_active_path() { cables down "$1" "$(active_network "$1" 1)"; }

use_disk 'watchdog: /dev/watchdog'
step "the watchdogs are armed" within 20 both is_watched
step "on each node, the path in use fails" both cut_active_path
step "the disk is lost" within 20 both console_has disk-lost
step "the votes stay, and nothing happens for 35 s" throughout 35 eval "both vote_is_on && happened"
recovers
steady

step "on_loss is written into a copy of corosync.conf" on node1 sh -c "sed 's/watchdog: .*/on_loss: reboot/' ${conf:?} >new.conf"
step "check refuses it, and says what to set" eval "! on node1 qarbctl check -c new.conf 2>'${lab:?}/said' && grep 'set on_loss: nothing' '$lab/said'"

node=$(idle)
step "evictions are switched off" set_key evict off
step "$node loses both paths" cables down "$node" 1 2
step "it runs for 25 s" throughout 25 happened
step "its watchdog resets it" within 20 is_down "$node"
step "the other node fences it" within 60 happened "$node goes down" "$(other "$node") fences $node"
step "and keeps quorum" kept_quorum "$(other "$node")"
