# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Nodes whose Pacemaker hangs while their corosync goes on.

# The fence bridge's 60 s, its pause between two questions, and time for its request on a busy machine.
LAB_HANG_SECONDS=90

# A pair with a qnetd, after `qarbctl set evict=on`.
# shellcheck disable=SC2034
lab_evicting_pair()
{
	lab_qnetd_pair
	LAB_QARB="evict: on"
}

# For scenario_boot: Pacemaker's logs and CIB get a filesystem of their own. It ends with the node.
# lab_system_disk NODE [DIRECTORY]
lab_system_disk()
{
	local image=$LAB_RAM/$1/system.img directories=${2:-/var/log/pacemaker /var/lib/pacemaker} loop
	truncate -s 64M "$image"
	lab_need mkfs.ext4 mkfs.ext4 -q "$image"
	loop=$(losetup --find --show "$image")
	# shellcheck disable=SC2016
	lab_in "$1" sh -e -c 'mknod /dev/system b $1
		mount /dev/system /mnt
		for d in $2; do
			cp -a --parents $d /mnt
			mount --bind /mnt$d $d
		done' sh "$(stat -c '%Hr %Lr' "$loop")" "$directories" || :
	losetup --detach "$loop"
	lab_in "$1" mountpoint -q "${directories##* }" || lab_fail "$1 has got no system disk"
}

# All writes to that filesystem hang, and no process gets a signal. Not even a kill ends such a write. So a process
# outside the node thaws the filesystem after this time, or when the node's init ends: lab_system_stall NODE SECONDS
lab_system_stall()
{
	local pid directory
	pid=$(lab_node_pid "$1")
	exec {directory}<"/proc/$pid/root/mnt"
	# Never freeze a filesystem of the machine itself.
	[[ $(stat -L -c %d "/proc/self/fd/$directory") == "$(lab_in "$1" stat -c %r /dev/system)" ]] ||
		lab_fail "$1 has no system disk"
	lab_stamp "$1" fault system-disk-stalls
	(
		trap '' INT TERM HUP
		end=$((SECONDS + $2))
		fsfreeze --freeze "/proc/self/fd/$directory"
		while ((SECONDS < end)) && [[ -d /proc/$pid/root/ ]]; do
			sleep 0.2
		done
		fsfreeze --unfreeze "/proc/self/fd/$directory"
	) &
	disown $!
	exec {directory}<&-
}

# Of the cluster's daemons on a node, only corosync goes on.
lab_hang()
{
	lab_pacemaker_signal "$1" STOP
	lab_signal "$1" STOP qarb-fence-bridge
	lab_daemon_signal "$1" STOP
}

# This command makes node1 hang, which serves. It is evicted once, and node2 serves: scene_hung_replaced COMMAND...
scene_hung_replaced()
{
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service start:node2
	"$@"
	lab_demand $((LAB_HANG_SECONDS + 15)) asked "the fencer is asked for node1" lab_was_requested node1
	lab_request_within node1 60000 $((LAB_HANG_SECONDS * 1000 + 15000))
	lab_demand 40 late "node2 serves" lab_service_runs node2
	scene_asked_once node1
	lab_expect voting node2
}

# The target has just begun to hang, and is not evicted: scene_hang_spared WATCHER TARGET REASON
scene_hang_spared()
{
	! lab_wait $LAB_HANG_SECONDS lab_was_requested "$2" || lab_blame asked "the fencer was asked for $2"
	lab_answers "$1" 0 "\\($2\\) hangs, and is not evicted.*$3" "$LAB_QARBCTL" why
	scene_health "controller on $2 does not answer" "$1"
}

# The target's Pacemaker goes on, and is a sound member again: scene_hang_ends WATCHER TARGET
scene_hang_ends()
{
	lab_pacemaker_signal "$2" CONT
	lab_demand 20 reported "$1 sees no hang" lab_sees_no_hang "$1"
	lab_running "$2" corosync || lab_blame corosync "corosync on $2 has ended"
}

lab_sees_no_hang() { lab_status "$1" | jq -e 'all(.evictions[]; .hangs | not)' >/dev/null; }
