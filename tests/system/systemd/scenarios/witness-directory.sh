# SPDX-License-Identifier: GPL-2.0-or-later
#
# After `add` and `import`, systemd need not move the witness's directory or change its owner. SELinux can forbid that.
# Needs: own-cluster

state=/var/lib/qarb-witness
# shellcheck disable=SC2034 # for install_qarb
from_source=yes

was_moved() { on arbiter sh -c 'journalctl --sync && journalctl | grep "migrating to /var/lib/private"'; }
owners() { on arbiter find $state/ -printf '%U:%G\n' | sort -u; }
client() { on arbiter /root/qarb/build/release/qarbctl disk "$@" witness:127.0.0.1/lab; }
start() { on arbiter systemctl start qarb-witness; }

step "the third machine boots" power_on arbiter
step "the witness is installed" install_qarb arbiter
step "a cluster is added" follow doc/arbiters/witness.md arbiter '^qarb-witness add '
step "a client gets the key" on arbiter install -D -m 600 $state/tls/cluster-lab.psk /etc/qarb/tls/keys.psk
step "it makes a disk" client init --label w1 --cluster lab --nodes 1,2
step "systemd has moved nothing" not was_moved

step "the witness stops" on arbiter systemctl stop qarb-witness
step "it is exported" follow doc/arbiters/witness.md arbiter '^qarb-witness export '
step "the machine is like a new one" clear_witness arbiter
step "the witness is imported" follow doc/arbiters/witness.md arbiter '^qarb-witness import '
step "that has not started it" stopped arbiter qarb-witness
before=$(owners)
step "it starts" start
step "it has the disk" client dump
step "systemd has moved nothing" not was_moved
step "the files have kept their owner" test "$before" = "$(owners)"

step "the directory is as an import of 0.4.0 has left it" on arbiter sh -c \
	"systemctl stop qarb-witness && rm $state && mv /var/lib/private/qarb-witness $state && chown -R 0:0 $state"
step "another cluster is added" on arbiter qarb-witness add other
step "the witness has the disk" client dump
step "systemd has moved that directory" was_moved
