# SPDX-License-Identifier: GPL-2.0-or-later
#
# BY HAND in qarbctl-setup(8), with packages and a disk; the unit lets qarbd use disks and watchdogs, and reboot.
# Needs: own-cluster packages

. "${here:?}/lab/packages.sh"
. "$here/lab/disk.sh"

add_device() { manual node1 '^qarbctl disk init .* DEVICE' && manual node1 '^pcs quorum device add .* disk='; }

# In a container qarbd does not open /proc/sysrq-trigger, and some kernels have none. So look at the mounts: all of /proc
# must be there and writable, except the kernel's log and what lab/boot protects.
may_use_sysrq() {
	on node1 findmnt --task "$(main_pid node1)" -rn -o TARGET,OPTIONS >"${lab:?}/mounts" && grep '^/proc rw' "$lab/mounts" &&
		! grep -E '^/proc\S* (ro|.*subset=)' "$lab/mounts" | grep -vE '^/proc/(kmsg|sys)[ /]'
}

# Only the vote of qarbd gives node1 quorum, while pcs stops and starts the service on it.
update_alone() {
	local pid
	pid=$(main_pid node1)
	stopped node2 qarbd corosync && pcs quorum device update model gateway=10.77.0.1 --force && votes node1 &&
		[ "$pid" = "$(main_pid node1)" ]
}

stop_all() { pcs cluster stop --all && stopped node1 pacemaker qarbd qarb-fence-bridge corosync && stopped node2 qarbd; }

# The unit must let qarbd open a disk that appears later.
disk_returns() {
	on node1 systemctl stop qarbd && on node1 rm "${loop:?}" /dev/disk/by-id/san1 && on node1 systemctl start qarbd &&
		within 30 lacks_vote node1 && give_disk node1 && within 60 votes node1
}

# No real watchdog may be used. node1 gets the library, whose timer reboots only node1. The library opens no device of
# that name, so node2 gets one, with the numbers of /dev/null: qarbd must open it to find that it is no watchdog.
add_with_watchdog() {
	put node1 /usr/lib "$lab/trees/helpers/shim_watchdog.so" &&
		on node1 sh -c "echo LD_PRELOAD=/usr/lib/shim_watchdog.so >/etc/default/qarbd" &&
		on node2 mknod -m 600 /dev/watchdog-lab c 1 3 && manual node1 '^pcs quorum device add .* disk=' watchdog=/dev/watchdog-lab
}

outlives_watchdog() {
	local line
	line=$(within 30 logged node1 qarbd 'watchdog=/dev/watchdog-lab armed timeout_ms=') &&
		sleep $((${line##*=} / 1000 + 2)) && votes node1
}

make_cluster
step "the nodes have the disk" both give_disk
step "the packages are installed, and start and enable nothing" both install_packages
step "pcs adds the quorum device, and the disk is made" add_device
recovers
step "the unit leaves /proc writable for sysrq" may_use_sysrq
step "pcs shows the device" eval "pcs quorum device status | grep '^vote: YES'"
vacates node2 pcs cluster stop node2
step "an update by pcs takes the last vote from nobody" update_alone
step "pcs starts node2 again" pcs cluster start node2 --wait=200
recovers
step "pcs stops the cluster, and qarbd with it" stop_all
step "pcs starts the cluster" pcs cluster start --all --wait=200
step "both nodes have the vote again" healthy
forget_events
step "a disk that appears later is used" disk_returns
step "pcs removes the device, and no node needs it any more" remove_device
step "pcs adds the disk again, with a watchdog" add_with_watchdog
recovers
step "qarbd can open a character device" within 30 logged node2 qarbd 'watchdog=/dev/watchdog-lab: not a watchdog'
step "qarbd arms and feeds its watchdog" outlives_watchdog
# Otherwise the fencer could be the cause of the reboots.
step "Pacemaker no longer fences" pcs property set stonith-enabled=false
step "a node that is ordered to reboot does so" reboots node2 on node1 qarbctl poison node2
step "systemd no longer restarts a qarbd that hangs" on node1 systemctl service-watchdogs no
step "the watchdog reboots a node whose qarbd hangs" reboots node1 on node1 systemctl kill --kill-who=main -s STOP qarbd
step "no fence agent has run" not eval 'new_events | grep fences'
