# SPDX-License-Identifier: GPL-2.0-or-later
#
# setup tries its writes, and compares corosync.conf with what corosync runs. After a failure, corosync-qdevice returns.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"

move=(setup witness:arbiter.example.org)
new_link="sed -i s/ring1_addr:.10.78/ring1_addr:10.79/ ${conf:?}"
old_link="cp /lab/qdevice.conf $conf"

# refused TEXT COMMAND REPAIR
refused() {
	step "node2: $2" on node2 sh -ec "$2"
	step "setup refuses" refuses "node2: $1" "${move[@]}"
	step "node2: $3" on node2 sh -ec "$3"
}

step "the cluster has corosync-qdevice" add_qdevice
step "the witness gets its command" add_witness arbiter
step "a new record of quorum begins" both forget_quorum
step "the file is saved" on node1 cp "$conf" /lab/qdevice.conf
remember

refused "$conf cannot be written" "chattr +i $conf" "chattr -i $conf"
refused '.*Read-only' 'mount -o remount,bind,ro /etc' 'mount -o remount,bind,rw /etc'
refused '.*No space left' 'mkdir -p /var/lib/qarb; mount -t tmpfs -o size=4k tmpfs /var/lib/qarb' 'umount /var/lib/qarb'

step "link 1 gets other addresses, without a reload" both on sh -c "$new_link"
step "setup refuses" refuses 'ring1_addr of node 1 is 10.79' "${move[@]}"
step "the edit is taken back" both on sh -c "$old_link"

step "the file of node2 becomes immutable when its device stops" edit node2 corosync-qdevice '[Service]' "ExecStopPost=chattr +i $conf"
step "setup fails, and goes back" prints 'as it was before' exits 1 change "${move[@]}"
step "that is true" as_before
step "the edit is removed" unedit node2
step "the file can be written" on node2 chattr -i "$conf"

step "setup is killed while no device runs" exits 137 signalled KILL 3 "${move[@]}"
step "corosync notices its end" within 30 not eval 'on node1 corosync-cpgtool | grep qarbctl-change'
step "the file is edited" both on sed -i '/cluster_name:/a join: 60' "$conf"
step "undo takes the setup back" prints 'as it was before' change undo
step "corosync-qdevice votes" both qnetd_votes
step "the edit has stayed" both on grep 'join: 60' "$conf"

step "the token is edited, without a reload" both on sed -i 's/join: 60/token: 9000/' "$conf"
step "setup works, and names the edit" prints 'node2: .*: totem.token, totem.join\. This' change setup
step "remove goes back" change remove
steady
