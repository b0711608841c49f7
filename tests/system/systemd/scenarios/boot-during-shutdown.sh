# SPDX-License-Identifier: GPL-2.0-or-later
#
# While the witness is away, a standby with old data does not join a primary that shuts down.
# An unmanaged service on that node must not hide the shutdown.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

is_stopping() { on "$1" corosync-cpgtool | grep qarb-stopping; }
has_stopped() { on "$1" sh -c '! pidof pacemakerd'; }

make_database witness:arbiter.example.org
step "node2 replicates" within 120 is_ready node1
step "a service needs 30 s to stop" on node1 pcs resource create slow ocf:heartbeat:Delay startdelay=0 mondelay=0 stopdelay=30 \
	op stop timeout=60s --disabled
step "it runs only on node1" on node1 pcs constraint location slow avoids node2
step "it starts" on node1 pcs resource enable slow --wait=60
step "another service runs there" on node1 pcs resource create loose ocf:pacemaker:Dummy --disabled
step "and only there" on node1 pcs constraint location loose avoids node2
step "it starts" on node1 pcs resource enable loose --wait=60
step "it is left unmanaged" on node1 pcs resource unmanage loose
step "the witness loses power" power_off arbiter
step "Pacemaker stops on node2" on node2 systemctl stop pacemaker
step "node1 commits a row" sql node1 'insert into t default values'

step "Pacemaker begins to stop on node1" on node1 systemctl stop --no-block pacemaker
step "its bridge shows that" within 10 is_stopping node2
step "Pacemaker is started on node2" on node2 systemctl start --no-block pacemaker
step "it waits" stays_held node2
step "the shutdown has lasted until now" not has_stopped node1
step "it ends" within 90 has_stopped node1
step "the bridge shows that too" within 15 not is_stopping node2
step "node2 still waits" stays_held node2
step "Pacemaker is started on node1" on node1 systemctl start pacemaker
step "it is the primary again" within 180 is_writable node1
step "no commit is lost" has_rows node1 1
