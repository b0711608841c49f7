# SPDX-License-Identifier: GPL-2.0-or-later
#
# The witness is updated and rebooted: while both nodes run, and while each of them serves alone.

update_witness() {
	step "the witness is updated" set_up arbiter
	step "the witness reboots" reboots arbiter on arbiter systemctl --no-block reboot
	step "the witness is back" power_on arbiter
	step "$1 has the vote" within 30 votes "$1"
	undisturbed "arbiter goes down"
}

update_witness node1
recovers
for node in "$(idle)" "$(serving)"; do
	vacates "$node" on "$node" pcs cluster stop
	sleep 10
	update_witness "$(other "$node")"
	step "$node starts" on "$node" pcs cluster start
	recovers
done
