# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# What this machine permits, and how busy it is.

# shellcheck source=tests/tools/tap/clock.sh
. "${BASH_SOURCE[0]%/*}/../../tools/tap/clock.sh"

# End the scenario because this machine cannot run it: a permission, a device or a kernel module is missing.
lab_skip()
{
	echo "skipped: $*" >&2
	exit 77
}

# Skip the scenario if the kernel does not support this: lab_need "what it is" COMMAND...
lab_need()
{
	local what=$1 said
	shift
	said=$("$@" 2>&1) || lab_skip "needs $what: ${said##*$'\n'}"
}

# Can this machine run a lab with our permissions?
lab_need_kernel()
{
	[[ $EUID -eq 0 ]] || lab_skip "needs root"
	lab_need namespaces unshare --mount --net --uts --ipc --pid --fork true
	# Entering a mount namespace leaves a chroot, so commands for a node would change the real machine.
	[[ $(nsenter -t $$ --mount stat -c %d:%i /) == "$(stat -c %d:%i /)" ]] || lab_skip "cannot run in a chroot"
	lab_need "overlay filesystems" unshare --mount sh -e -c 'mount -t tmpfs tmpfs /mnt
		cd /mnt
		mkdir lower upper work all
		mount -t overlay overlay -o lowerdir=lower,upperdir=upper,workdir=work all'
	lab_need "virtual networks" unshare --net sh -e -c 'ip link add br0 type bridge
		ip link add eth0 type veth peer name eth1'
	lab_need "nftables for bridges" unshare --net nft \
		'add table bridge lab; add chain bridge lab cuts { type filter hook forward priority 0; }'
	lab_need "a loop device" losetup --find
	lab_need "real-time scheduling" chrt -r 10 true
}

# How long the processors were idle since the boot, in hundredths of a second. The time of a stage with the lowest
# priority (tests/tools/run-check) counts as idle, unless our own processes would be taken for it.
lab_idle_ticks()
{
	local spare=0
	[[ -z ${BESIDE_LOWEST:-} ]] || (($(nice) > 0)) || spare=1
	awk -v spare=$spare '$1 == "cpu" { print $5 + $6 + spare * $3 }' /proc/stat
}

# Takes a second. Were so many percent of one processor idle in it? lab_machine_spares PERCENT
lab_machine_spares()
{
	local before start_ms idle_ms
	before=$(lab_idle_ticks) start_ms=$(clock_ms)
	sleep 1
	idle_ms=$((10 * ($(lab_idle_ticks) - before)))
	((100 * idle_ms >= $1 * ($(clock_ms) - start_ms)))
}
