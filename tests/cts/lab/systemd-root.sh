# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Boots a machine with systemd. The first process of new namespaces calls these functions in their order, in a cgroup of
# its own. The machine is called $name. Its programs and packages are those of this machine, or of the directory
# MACHINE_TREE. What it writes goes to the directory $disk, and survives a reboot.

: "${name:?}" "${disk:?}"

# root_overlay LOWER DIRECTORY
root_overlay() {
	mkdir -p "$2" "$disk/upper/$2" "$disk/scratch/$2"
	mount -t overlay overlay -o "lowerdir=$1,upperdir=$disk/upper/$2,workdir=$disk/scratch/$2" "$2"
}

# root_make DESTDIR: makes the machine's root, and goes there. Unless DESTDIR is empty, DESTDIR/usr is added to /usr.
root_make() {
	local link
	mkdir -p "$disk/root"
	mount -t tmpfs -o mode=755 tmpfs "$disk/root"
	cd "$disk/root" || exit
	mkdir run proc sys dev tmp root home mnt srv boot
	chmod 1777 tmp
	for link in bin sbin lib lib64; do
		ln -s "usr/$link" "$link"
	done
	root_overlay "${1:+$1/usr:}${MACHINE_TREE:-}/usr" usr
	root_overlay "${MACHINE_TREE:-}/etc" etc
	root_overlay "${MACHINE_TREE:-}/var" var

	mount -t proc proc proc
	# /proc/sysrq-trigger and /proc/sys are the kernel's, not this machine's: nothing may be written there.
	[ ! -e proc/sysrq-trigger ] || mount --bind /dev/null proc/sysrq-trigger
	mount --bind proc/sys proc/sys
	mount -o remount,bind,ro proc/sys
	mount -t sysfs -o ro sysfs sys
	mount -t cgroup2 cgroup2 sys/fs/cgroup
	mount -t tmpfs -o mode=755 tmpfs run
	mount -t tmpfs -o mode=755 tmpfs dev
	mkdir dev/shm dev/pts
	mount -t tmpfs -o mode=1777 tmpfs dev/shm
	mount -t devpts -o newinstance,ptmxmode=666,mode=620 devpts dev/pts
	ln -s pts/ptmx dev/ptmx
	ln -s /proc/self/fd dev/fd
	mknod -m 666 dev/null c 1 3
	mknod -m 666 dev/zero c 1 5
	mknod -m 666 dev/full c 1 7
	mknod -m 666 dev/random c 1 8
	mknod -m 666 dev/urandom c 1 9
	mknod -m 666 dev/tty c 5 0
	: >dev/console
}

# For the first boot. None of the services that are enabled on this machine is started, and none of its state is used.
root_reset() {
	local unit generator
	rm -rf etc/systemd/system etc/rc?.d etc/qarb etc/corosync/corosync.conf etc/resolv.conf usr/sbin/policy-rc.d \
		etc/apt/sources.list etc/apt/sources.list.d var/lib/apt/lists var/log/journal var/lib/man-db/auto-update
	mkdir -p etc/systemd/system var/log/journal var/lib/apt/lists
	for unit in systemd-{udevd,logind,timesyncd,networkd,resolved} getty@tty1 console-getty; do
		ln -s /dev/null "etc/systemd/system/$unit.service"
	done
	# systemd runs all generators at each reload, and only qarb's has anything to do here.
	mkdir -p etc/systemd/system-generators
	for generator in usr/lib/systemd/system-generators/*; do
		[[ $generator == */qarb-generator ]] || ln -sf /dev/null "etc/systemd/system-generators/${generator##*/}"
	done
	ln -s /lib/systemd/system/multi-user.target etc/systemd/system/default.target
	: >etc/fstab
	echo "$name" >etc/hostname
	tr -d - </proc/sys/kernel/random/uuid >etc/machine-id
	echo 'hosts: files' >>etc/nsswitch.conf
	sed -i '$!{/^hosts:/d}' etc/nsswitch.conf
}

# A command that enters the machine before this has ended sees the files of the host.
root_enter() {
	hostname "$name"
	mkdir mnt/old
	pivot_root . mnt/old
	umount -l /mnt/old
}

root_run_systemd() {
	# The clock and the modules are the kernel's, too.
	exec env -i PATH=/usr/sbin:/usr/bin container=other setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-syslog \
		/lib/systemd/systemd --system --show-status=no
}
