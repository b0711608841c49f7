# SPDX-License-Identifier: GPL-2.0-or-later
#
# The disk, kernel and initial RAM disk of the guests: this machine's Debian release, without qarb.

: "${here:?}" "${work:?}" "${build:?}"

guest_packages='linux-image-amd64 tiny-initramfs systemd systemd-sysv udev dbus kmod iproute2 procps psmisc e2fsprogs mawk
	openssh-server openssh-client corosync pacemaker pacemaker-cli-utils resource-agents crmsh libnbd0 bzip2
	open-iscsi multipath-tools sbd fence-agents drbd-utils nfs-kernel-server'

# Emulation is slow, so nothing runs that the scenarios do not need. Without the trigger, udev still handles each device
# that appears later.
masked_units='getty.target serial-getty@ttyS0 systemd-logind systemd-udev-trigger systemd-udev-settle systemd-binfmt
	systemd-random-seed systemd-pstore modprobe@drm modprobe@fuse modprobe@efi_pstore modprobe@loop e2scrub_reap
	timers.target proc-sys-fs-binfmt_misc.automount systemd-update-utmp systemd-update-utmp-runlevel logd ifupdown-pre networking'

# The files of the directory guest are installed as they are.
configure_tree() {
	local tree=$1
	cp -r "$here/guest/." "$tree/"
	install -D "$here/../systemd/lab/app" "$tree/usr/lib/ocf/resource.d/lab/app"
	install "$build/release/cts/labsampler" "$tree/usr/sbin/"
	rm -f "$tree"/etc/{hostname,resolv.conf,init.d/*} "$tree"/lib/systemd/system-generators/*
	# Without a file machine-id, systemd would enable all units at the first boot.
	truncate -s 0 "$tree"/etc/{fstab,machine-id}
	mkdir -p "$tree"/{lab,srv/app,root/.ssh}
	cp "$2/key" "$tree/root/.ssh/id_ed25519"
	cp "$2/key.pub" "$tree/root/.ssh/authorized_keys"
	echo "* $(<"$tree/etc/ssh/ssh_host_ed25519_key.pub")" | tee "$2/known_hosts" >"$tree/root/.ssh/known_hosts"
	head -c 256 /dev/urandom | install -m 400 /dev/stdin "$tree/etc/corosync/authkey"
	sed -i 's/^node.startup = manual/node.startup = automatic/' "$tree/etc/iscsi/iscsid.conf"
	sed -i 's/usage-count yes/usage-count no/' "$tree/etc/drbd.d/global_common.conf"
	# shellcheck disable=SC2086 # a list of words
	systemctl -q --root="$tree" disable corosync pacemaker sbd drbd nfs-server nfs-client.target rpcbind rpcbind.socket &&
		systemctl -q --root="$tree" enable lab-network && systemctl -q --root="$tree" mask $masked_units
}

# Under emulation the kernel takes 8 s to unpack itself.
unpack_kernel() {
	local offset
	offset=$(LC_ALL=C grep -abo -m 1 $'\xfd7zXZ' "$1" | head -n 1 | cut -d : -f 1)
	if [ -z "$offset" ] || ! xz -dc --single-stream < <(tail -c "+$((offset + 1))" "$1"); then
		cat "$1"
	fi
}

# Some machines have /dev/kvm and still cannot run an ordinary kernel with it. This one ends for lack of a disk.
find_accelerator() {
	if timeout 15 qemu-system-x86_64 -accel kvm -m 512 -nodefaults -display none -no-reboot -kernel "$1" -append panic=-1; then
		echo kvm
	else
		echo tcg
	fi
}

# make_image DIRECTORY: it is kept until a file changes that went into it.
make_image() {
	local tree=$work/tree sum version
	sum=$(find "$here"/{guest,lab/image.sh,lab/snapshot.sh,../systemd/lab/app} -type f | sort | xargs cat | md5sum)
	[ "$(cat "$1/sum" 2>/dev/null)" != "$sum" ] || return 0
	rm -rf "$1"
	mkdir -p "$1"
	make BUILD="$(realpath --relative-base=. "$build")" "$(realpath --relative-base=. "$build")/release/cts/labsampler" &&
		ssh-keygen -q -t ed25519 -N '' -C lab -f "$1/key" || return 1
	# shellcheck disable=SC1091 # of the machine
	make_tree "$tree" "$(. /etc/os-release && echo "$VERSION_CODENAME")" --variant=apt --include="$guest_packages" \
		--dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/'{man,locale}'/*' || return 1
	version=$(ls "$tree/lib/modules")
	configure_tree "$tree" "$1" &&
		chroot "$tree" mktirfs -o /initrd -m no -M no --include-modules=virtio_pci,virtio_blk,crc32c_generic,ext4 "$version" &&
		mv "$tree/initrd" "$1/" && unpack_kernel "$tree/boot/vmlinuz-$version" >"$1/kernel" &&
		mkfs.ext4 -q -E lazy_itable_init=0 -d "$tree" "$1/root" 3G && find_accelerator "$1/kernel" >"$1/accelerator" &&
		echo "$sum" >"$1/sum" && rm -rf --one-file-system "$tree"
}
