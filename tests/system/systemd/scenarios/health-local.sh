# SPDX-License-Identifier: GPL-2.0-or-later
#
# health names what only this node can know: a disabled qarbd, a stopped bridge, and a mistake in corosync.conf.
# Needs: no-device only-crmsh

. "${here:?}/lab/change.sh"

reports() { on node2 qarbctl health --output-as=env | grep -x "qarb_problems_0_code='$1'"; }
advises() { on node2 qarbctl health | grep "^do: *run '$1'"; }
is_healthy() { on node2 qarbctl health --check; }

step "the witness gets its command" add_witness arbiter
step "a node gets its command" told on node1 qarbctl setup --yes witness:arbiter.example.org
step "node2 is healthy" within 60 is_healthy

step "qarbd is disabled, and so is the stand-in that would start it" on node2 systemctl disable qarbd corosync-qdevice
step "health reports that" within 15 reports not-enabled
step "so does the other node" within 30 eval 'on node1 qarbctl health | grep "node2 reports: qarbd is not enabled"'
step "it names the command" advises "systemctl enable qarbd"
step "the command is typed" on node2 systemctl enable qarbd
step "node2 is healthy" within 15 is_healthy

step "the bridge is stopped" on node2 systemctl stop qarb-fence-bridge
step "health reports that" within 60 reports no-bridge
step "it names the command" advises "systemctl restart qarb-fence-bridge"
step "the command is typed" on node2 systemctl restart qarb-fence-bridge
step "node2 is healthy" within 60 is_healthy

step "corosync.conf gets a mistake" on node2 sed -i 's/cold_start: last/cold_start: lsat/' "${conf:?}"
step "health reports that" within 15 reports file-invalid
step "the mistake is corrected" on node2 sed -i 's/cold_start: lsat/cold_start: last/' "$conf"
step "node2 is healthy" within 15 is_healthy
steady
