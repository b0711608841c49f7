# SPDX-License-Identifier: GPL-2.0-or-later
#
# For scenarios with a shared disk: give_disk makes it /dev/disk/by-id/san1 on a node.

rm -f "${lab:?}/disk"
truncate -s 4M "$lab/disk"
loop=$(losetup -f --show "$lab/disk" 2>&1) || skip "no loop device: $loop"
# The kernel detaches a device that is in use when its last user has ended, however this scenario ends.
exec 9<"$loop"
losetup -d "$loop"

give_disk() {
	on "$1" sh -e -c "
		mkdir -p /dev/disk/by-id
		rm -f $loop /dev/disk/by-id/san1
		mknod -m 660 $loop b $(stat -c '%Hr %Lr' "$loop")
		ln -s $loop /dev/disk/by-id/san1"
}
