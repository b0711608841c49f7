# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness gets a new key, which reaches one node 40 s after the other. Nothing is restarted on the nodes.

new_key() {
	local pids
	pids=$(main_pid node1 && main_pid node2)
	step "the witness makes a new key" on arbiter sh -c "rm ${key:?} && systemctl restart qarb-witness"
	step "both nodes lose the vote" within 60 both lacks_vote
	step "they name the cause" within 20 both status_has "rejects this node's key"
	step "$1 gets the key" copy_key "$1" "$key" arbiter.example.org.psk
	step "$1 uses it" within 20 status_has "$1" 'witness.*: in use'
	sleep 40
	undisturbed
	step "$2 gets the key" copy_key "$2" "$key" arbiter.example.org.psk
	recovers
	step "the daemons were not restarted" test "$pids" = "$(main_pid node1 && main_pid node2)"
}

both_orders new_key
