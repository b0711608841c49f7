# SPDX-License-Identifier: GPL-2.0-or-later
#
# A standby or a primary that is stopped during an outage of the witness does not start alone after a power cut.
# Needs: own-cluster

. "${here:?}/lab/powercut.sh"

is_outdated() { health_has "$1" 'because this node may have older data'; }

# stops_unheard NODE ROWS
stops_unheard() {
	local serving
	serving=$(other "$1")
	step "node2 replicates" within 120 is_ready node1
	step "the witness loses power" power_off arbiter
	step "Pacemaker stops on $1" on "$1" systemctl stop pacemaker
	step "$1 notes that" within 5 has_mark "$1"
	step "$serving is the primary" within 60 is_writable "$serving"
	step "PAF has seen that $1 is away" within 60 has_saved_score "$serving" -1000
	step "it commits a row" sql "$serving" 'insert into t default values'
	step "both nodes lose power" both lose_power
	step "the witness boots" power_on arbiter
	step "$1 boots" switch_on "$1"
	step "it waits for $serving" within 120 waits_for "$1" "$serving"
	step "$serving will not start Pacemaker" touch "${shared:?}/late"
	rm -f "$shared/$serving.off"
	step "$1 knows that it is outdated" within 90 is_outdated "$1"
	step "$serving may start Pacemaker" rm "$shared/late"
	step "it is the primary again" within 180 is_writable "$serving"
	step "no commit is lost" has_rows "$serving" "$2"
	step "the mark is gone" within 10 not has_mark "$1"
}

add_delay() {
	on "$1" sh -ec "
		mkdir -p /etc/systemd/system/pacemaker.service.d
		printf '%s\n' [Service] \"ExecStartPre=/bin/sh -c 'while [ -e /lab/late ]; do sleep 1; done'\" \
			>/etc/systemd/system/pacemaker.service.d/late.conf"
}

make_database witness:arbiter.example.org
start_at_boot
step "the start of Pacemaker can be delayed" both add_delay

stops_unheard node2 1
stops_unheard node1 2

step "node1 replicates" within 120 is_ready node2
step "the witness loses power" power_off arbiter
step "the cluster stops on node1" on node1 systemctl stop corosync
step "and then on node2" on node2 systemctl stop corosync
step "the node that stopped last may start alone" not has_mark node2
