# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# With LAB_INIT=systemd, the nodes boot systemd (systemd-boot), and the scenario starts their units. Such a node has a root
# of its own, and sees the test cluster only as /run/lab. Arbiters boot as they always do.

lab_boots_systemd() { [[ $LAB_INIT == systemd && $1 == node* ]]; }

# Each boot gets a cgroup below that of the lab.
lab_systemd_create()
{
	local n top
	[[ -x /lib/systemd/systemd ]] || lab_fail "systemd is not installed"
	top=$(findmnt --first-only --noheadings --types cgroup2 --output TARGET) || lab_skip "needs a mounted cgroup2"
	echo "$top/$LAB_ID" >"$LAB_DIR/state/cgroup"
	lab_need cgroups mkdir "$top/$LAB_ID"
	[[ $LAB_UNFLUSHED == kept ]] || for n in $(lab_node_names); do
		lab_filesystem "$n-root" "$n-root" 1024
	done
}

lab_systemd_remove()
{
	local cgroup
	read -r cgroup 2>/dev/null <"$LAB_DIR/state/cgroup" || return 0
	[[ ! -d $cgroup ]] || find "$cgroup" -depth -type d -delete 2>/dev/null
}

# Becomes the machine, so call it in the background. The parent of pid 1 stays outside the cgroup: if it were frozen,
# it could not let a dead node go.
lab_systemd_spawn()
{
	local cgroup
	cgroup=$(mktemp -d "$(<"$LAB_DIR/state/cgroup")/$1.XXXXXX") || exit
	# shellcheck disable=SC2016
	QARB_LAB=$LAB_ID exec setsid unshare --mount --net --uts --ipc --pid --fork --kill-child -- \
		sh -c 'echo $$ >"$0/cgroup.procs" && exec unshare --cgroup -- "$@"' "$cgroup" \
		"$LAB_HOME/systemd-boot" "$LAB_DIR" "$1"
}

# The machine has its cables and disks, so it may go on. That takes the seconds that rc.local has written to /run/firmware.
lab_systemd_release() { lab_in "$1" touch /run/wired; }

# Stop all units of a node, as a hypervisor pauses a guest, or let them go on: lab_systemd_freeze NODE 1|0
lab_systemd_freeze()
{
	local pid
	! pid=$(lab_node_pid "$1") || echo "$2" >"/proc/$pid/root/sys/fs/cgroup/cgroup.freeze"
}

# Part of a loss of power. The node is frozen first, so that no program acts on the errors of its disk.
lab_systemd_crash()
{
	local pid
	[[ $LAB_UNFLUSHED == lost ]] && pid=$(lab_node_pid "$1") || return 0
	lab_systemd_freeze "$1" 1
	"$LAB_BIN/labcrash" "/proc/$pid/root/run/disk" "$(<"$LAB_DIR/disk/$1-root.dev")" || lab_say "$1 keeps what it has not flushed"
}
