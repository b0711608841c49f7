# SPDX-License-Identifier: GPL-2.0-or-later
#
# With a dead witness the nodes are rebooted and stopped in turn, and the service only moves. After a full stop, its node starts alone.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

# rejoins NODE EVENT...
rejoins() {
	step "Pacemaker has both nodes" within 120 pacemaker_is_ready
	step "the other node has kept its quorum" kept_quorum "$(other "$1")"
	step "a new record of quorum begins" forget_quorum "$1"
	undisturbed "${@:2}"
}

delay_qarbd() {
	on "$1" sh -e -c '
		mkdir /run/systemd/system/qarbd.service.d
		printf "[Service]\nExecStop=/bin/sleep 4\n" >/run/systemd/system/qarbd.service.d/slow.conf
		systemctl daemon-reload'
}

spend_cluster
set_up_witness
step "the witness dies" power_off arbiter
undisturbed "arbiter goes down"
step "every lease runs out" within 90 both lacks_vote

first=$(serving)
second=$(idle)
for node in "$first" "$second"; do
	step "$node reboots" reboots "$node" on "$node" systemctl --no-block reboot
	step "$node is back" power_on "$node"
	rejoins "$node" "app stops on $node" "app starts on $(other "$node")" "$node goes down"
done

vacates "$first" on "$first" pcs cluster stop --force
step "$second serves for longer than any wait or term" throughout 45 serves "$second"
step "$first starts" on "$first" pcs cluster start
rejoins "$first"

vacates "$first" on "$first" systemctl stop corosync
step "$first has left a pledge" on "$first" test -e /var/lib/qarb/pledge
step "$first starts" on "$first" systemctl start pacemaker
rejoins "$first"

step "the witness is back" power_on arbiter
recovers
step "the service will stop slowly, so that it does not move" on "$second" touch /run/app.slow
step "the idle node will be the slower one" delay_qarbd "$first"
step "pcs stops all nodes" pcs cluster stop --all
undisturbed "app stops on $second"
step "$second starts alone" on "$second" pcs cluster start
step "it gets quorum" within 30 quorate "$second"
step "it serves" within 120 serves "$second"
