# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node whose cluster was stopped may still run services. fence_qarb refuses, and health names the command that helps.

step "systemd takes the watchdog of node2" on node2 sh -c \
	'printf "[Manager]\nRuntimeWatchdogSec=600\n" >/etc/systemd/system.conf.d/watchdog.conf && systemctl daemon-reload'
use_disk 'watchdog: /dev/watchdog'
step "health reports that" within 20 health_has node2 "not armed: in use by systemd (pid 1)"

step "fence_qarb is the only fence device" fence_with fence_qarb
serve_on node1
for node in node2 node1; do
	step "the cluster stops on $node" on $node sh -c 'systemctl stop pacemaker && systemctl stop qarbd corosync'
done
step "it starts on node1" on node1 systemctl start pacemaker
step "fence_qarb refuses" within 120 console_has node1 "node2: refused"
undisturbed "app stops on node1"
step "health names the command" health_has node1 "'stonith_admin --confirm node2'"
step "the administrator runs it" on node1 stonith_admin --confirm node2
step "the service starts" within 60 serves node1
undisturbed "app starts on node1"
