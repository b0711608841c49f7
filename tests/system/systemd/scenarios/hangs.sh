# SPDX-License-Identifier: GPL-2.0-or-later
#
# A qarbd or a bridge that hangs is restarted, also on the last node and with a watchdog. No node loses quorum.

# stall NODE UNIT main|all
stall() {
	pid=$(main_pid "$1" "$2")
	step "$2 hangs on $1 ($3)" on "$1" systemctl kill --kill-who="$3" --signal STOP "$2"
}
is_replaced() { [[ $(main_pid "$1" "$2") != @(0|"$pid") ]]; }

# repairs NODE UNIT main|all
repairs() {
	stall "$@"
	step "systemd restarts it" within 15 is_replaced "$1" "$2"
	step "$1 has the vote" within 20 votes "$1"
}

has_grace() { on node1 corosync-cmapctl -g runtime.qarb.grace | grep -v '= 0$'; }
arms() { on node1 journalctl -u qarbd --since "@${began:?}" -o short-unix | grep 'armed timeout_ms=5000'; }
was_armed() { [ "$(arms | wc -l)" = "$1" ]; }

spend_cluster
serve_on node1
pid=$(main_pid node1)
step "the decider hangs" on node1 sh -c "kill -STOP \$(pgrep -P $pid -x qarbd-decider)"
step "the supervisor replaces it" within 10 logged node1 qarbd 'hangs (stopped)'
step "systemd reads its units again" on node1 systemctl daemon-reload
step "the daemon stays" throughout 8 not is_replaced node1 qarbd
repairs node1 qarbd all
repairs node1 qarb-fence-bridge main
step "the cluster is healthy" within 60 on node1 qarbctl health --check
steady

vacates node2 on node2 systemctl stop corosync
step "node1 has a grace" within 30 has_grace
repairs node1 qarbd main
repairs node1 qarbd all
step "the machine pauses for longer than systemd waits" pause node1 7
step "node1 has the vote" within 20 votes node1
step "it has never lost quorum" kept_quorum node1

step "node2 starts" on node2 systemctl start pacemaker
recovers
step "the last node will have no grace" set_key outage_ms 0
step "the grace has ended" within 30 not has_grace
vacates node2 on node2 systemctl stop corosync
stall node1 qarbd main
step "it is spared, because a restart would cost quorum" throughout 10 not is_replaced node1 qarbd
step "node2 starts" on node2 systemctl start pacemaker
step "now systemd restarts it" within 30 is_replaced node1 qarbd
recovers

# The library's timer ends with the unit, so the times in the journal must show that a device would not have fired.
step "node1 gets the library" put node1 /usr/lib "${lab:?}/trees/helpers/shim_watchdog.so"
step "qarbd will load it" on node1 sh -c 'echo LD_PRELOAD=/usr/lib/shim_watchdog.so >/etc/default/qarbd'
step "a watchdog is configured" set_key watchdog '\/dev\/watchdog-lab'
step "qarbd restarts" on node1 systemctl restart qarbd
step "it arms the watchdog" within 30 was_armed 1
stall node1 qarbd main
stalled=${EPOCHREALTIME/./}
step "the next daemon arms it" within 15 was_armed 2
took_ms=$((($(arms | tail -n 1 | cut -d ' ' -f 1 | tr -d .) - stalled) / 1000))
step "that was in time ($took_ms ms)" test $took_ms -lt 4750
step "node1 has never lost quorum" kept_quorum node1
undisturbed
