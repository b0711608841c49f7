# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# The shared disks and the nodes' paths to them.
#	plain    one loop device, the same for all nodes
#	faulty   a path of its own for each node, which can fail, stall and slow down: an NBD server
#	         with fault filters, mounted as a file by nbdfuse, made a block device by losetup
#	private  each node has a file of its own: nothing is shared, and the nodes do not know it
#	witness  no node has it: see witness.sh
# Inside a node the first disk is always LAB_DISK_NODE.
#
# The path of node1 to the first disk, disk0, is called node1, and that to another one node1@disk1. Where
# a function below takes a PATH it is one of these.

LAB_DISK_NODE=/dev/disk/by-id/lab-disk0

# The path of a node to a disk, or another name that belongs to that disk: lab_path NODE DISK
lab_path()
{
	[[ $2 == disk0 ]] && echo "$1" || echo "$1@$2"
}

lab_paths_of()
{
	local d
	for d in $(lab_disk_names); do
		lab_path "$1" "$d"
	done
}

# The name of a path's disk in its node.
lab_path_link()
{
	[[ $1 == *@* ]] && echo "/dev/disk/by-id/lab-${1#*@}" || echo "$LAB_DISK_NODE"
}

lab_loop()
{
	local loop
	loop=$(losetup --find --show --direct-io=on "$1") || lab_fail "no loop device for $1"
	echo "$loop $1" >>"$LAB_DIR/loops"
	# The flag of an earlier user of the loop device survives the file.
	blockdev --setrw "$loop"
	LAB_LOOP=$loop
}

# Make an empty ext4, and write its device to disk/NAME.dev: lab_filesystem NAME IMAGE-NAME MEGABYTES
lab_filesystem()
{
	truncate -s "$3M" "$LAB_RAM/$2.img"
	mke2fs -q -t ext4 -E lazy_itable_init=0 "$LAB_RAM/$2.img" || lab_fail "no filesystem for $1"
	lab_loop "$LAB_RAM/$2.img"
	echo "$LAB_LOOP" >"$LAB_DIR/disk/$1.dev"
}

lab_disk_create()
{
	local d
	for d in $(lab_disk_names); do
		lab_disk_make "$d"
	done
	[[ $LAB_SBD != disk ]] || LAB_DISK=faulty lab_disk_make sbd
	[[ -z $(lab_witness_names) ]] || lab_witness_create
	! lab_has_bucket || lab_bucket_create
}

lab_disk_make()
{
	local n image
	image=$LAB_RAM/$(lab_path shared "$1").img
	case $LAB_DISK in
	plain)
		truncate -s "${LAB_DISK_MB}M" "$image"
		lab_loop "$image"
		for n in $(lab_node_names); do
			echo "$LAB_LOOP" >"$LAB_DIR/disk/$(lab_path "$n" "$1").dev"
		done
		;;
	private)
		for n in $(lab_node_names); do
			n=$(lab_path "$n" "$1")
			truncate -s "${LAB_DISK_MB}M" "$LAB_RAM/$n.img"
			lab_loop "$LAB_RAM/$n.img"
			echo "$LAB_LOOP" >"$LAB_DIR/disk/$n.dev"
		done
		;;
	faulty)
		[[ -z $(lab_missing_programs nbdkit nbdfuse) ]] || lab_fail "nbdkit or nbdfuse is not installed"
		[[ -c /dev/fuse ]] || lab_skip "needs /dev/fuse, for faulty disk paths"
		truncate -s "${LAB_DISK_MB}M" "$image"
		lab_loop "$image"
		echo "$LAB_LOOP" >"$LAB_DIR/disk/$(lab_path common "$1").dev"
		for n in $(lab_node_names); do
			lab_path_open "$n" "$1"
		done
		;;
	*)
		lab_fail "LAB_DISK=$LAB_DISK: must be plain, faulty, private or, without LAB_ARBITERS, witness"
		;;
	esac
}

# Open a node's own path to a disk: server, mounted file, loop device.
lab_path_open()
{
	local path dir=$LAB_DIR/disk
	path=$(lab_path "$1" "$2")
	rm -f "$dir/$path".{sock,slow,pause,error,error-read,error-write,delay}
	: >"$dir/$path.file"
	lab_spawn "nbdkit-$path.log" nbdkit -f -t 4 -U "$dir/$path.sock" --filter=error \
		--filter=pause file "$(<"$dir/$(lab_path common "$2").dev")" cache=none \
		error-file="$dir/$path.error" error-rate=100% error-pread-file="$dir/$path.error-read" \
		error-pwrite-file="$dir/$path.error-write" pause-control="$dir/$path.pause"
	echo "$LAB_SPAWNED" >"$dir/$path.nbdkit"
	lab_wait 5 test -S "$dir/$path.sock" -a -S "$dir/$path.pause" ||
		lab_fail "no NBD server for $path: $(tail -n 1 "$LAB_DIR/log/nbdkit-$path.log")"
	lab_spawn "labdelay-$path.log" "$LAB_BIN/labdelay" "$dir/$path.slow" "$dir/$path.sock" \
		"$dir/$path.delay"
	lab_wait 5 test -S "$dir/$path.slow" || lab_fail "no delaying proxy for $path"
	lab_spawn "nbdfuse-$path.log" nbdfuse "$dir/$path.file" --unix "$dir/$path.slow"
	echo "$LAB_SPAWNED" >"$dir/$path.nbdfuse"
	lab_wait 5 test -s "$dir/$path.file" ||
		lab_fail "no file over the NBD server of $path: $(tail -n 1 "$LAB_DIR/log/nbdfuse-$path.log")"
	awk -v m="$dir/$path.file" '$5 == m { split($3, d, ":"); print d[2] }' /proc/self/mountinfo \
		>"$dir/$path.fuse"
	lab_loop "$dir/$path.file"
	echo "$LAB_LOOP" >"$dir/$path.dev"
}

# Give a node its device nodes. A node sees no other block device.
lab_disks_attach()
{
	local path
	for path in $(lab_paths_of "$1"); do
		lab_disk_attach "$path"
	done
	[[ $LAB_SBD != disk ]] || lab_disk_attach "$1@sbd"
}

lab_disk_attach()
{
	local dev name numbers link
	dev=$(<"$LAB_DIR/disk/$1.dev")
	name=${dev##*/}
	numbers=$(stat -c '%Hr %Lr' "$dev")
	link=$(lab_path_link "$1")
	lab_in "${1%@*}" sh -e -c "
		rm -f /dev/$name $link
		mknod -m 600 /dev/$name b $numbers
		ln -s ../../$name $link"
}

# Remove the device node of a path. From now on the disk does not exist for a program that opens it.
lab_disk_detach()
{
	local dev
	dev=$(<"$LAB_DIR/disk/$1.dev")
	lab_in "${1%@*}" rm -f "/dev/${dev##*/}" "$(lab_path_link "$1")"
	lab_stamp "$1" fault disk-detached
}

# The first disk comes back as another device, like after a rescan of the bus.
lab_disk_replug()
{
	lab_loop "$(<"$LAB_DIR/disk/common.dev")"
	echo "$LAB_LOOP" >"$LAB_DIR/disk/$1.dev"
	lab_disk_attach "$1"
	lab_stamp "$1" fault disk-replugged
}

# Keep the present content of the first disk, and put it back later while the disk is in use.
lab_disk_keep() { cp "$LAB_RAM/shared.img" "$LAB_RAM/$1"; }

lab_disk_put_back()
{
	dd if="$LAB_RAM/$1" of="$(<"$LAB_DIR/disk/node1.dev")" bs=64k conv=notrunc,fsync oflag=direct \
		status=none
	lab_stamp lab fault disk-rolled-back
}

# Add one more disk from an image in these nodes: lab_disk_add IMAGE NODE...
lab_disk_add()
{
	local n numbers
	lab_loop "$LAB_RAM/$1"
	numbers=$(stat -c '%Hr %Lr' "$LAB_LOOP")
	for n in "${@:2}"; do
		# shellcheck disable=SC2086
		lab_in "$n" mknod -m 600 "/dev/${LAB_LOOP##*/}" b $numbers
	done
}

# Replace the disk on every node by a copy in the memory of this machine.
lab_disk_zram()
{
	local number n
	number=$(cat /sys/class/zram-control/hot_add 2>&1) || lab_skip "needs a zram device: $number"
	echo "$number" >>"$LAB_DIR/zrams"
	echo "${LAB_DISK_MB}M" >"/sys/block/zram$number/disksize"
	[[ -b /dev/zram$number ]] || mknod -m 600 "/dev/zram$number" b \
		"$(cut -d: -f1 "/sys/block/zram$number/dev")" "$(cut -d: -f2 "/sys/block/zram$number/dev")"
	dd if="$LAB_RAM/shared.img" of="/dev/zram$number" bs=64k oflag=direct status=none
	for n in $(lab_node_names); do
		lab_disk_detach "$n"
		echo "/dev/zram$number" >"$LAB_DIR/disk/$n.dev"
		lab_disk_attach "$n"
	done
}

# Ask the NBD server of a path to pause (p) or resume (r).
lab_pause_order()
{
	"$LAB_BIN/labsend" "$LAB_DIR/disk/$1.pause" "$2"
}

# Requests of this path fail with EIO until the path is repaired: lab_disk_fail PATH [read|write]. Without a
# second word all requests fail.
lab_disk_fail()
{
	local f=$LAB_DIR/disk/$1.error
	[[ -n ${2:-} ]] || : >"$f"
	[[ ${2:-} == write ]] || : >"$f-read"
	[[ ${2:-} == read ]] || : >"$f-write"
	# shellcheck disable=SC2086 # a word, or none
	lab_stamp "$1" fault disk-error ${2:-}
}

# Requests of this path hang (D state) until the path is repaired. Nothing is lost: they complete then.
lab_disk_stall()
{
	lab_pause_order "$1" p
	lab_stamp "$1" fault disk-stall
}

# Every answer of this path comes this many ms late: lab_disk_slow PATH MS
lab_disk_slow()
{
	echo "$2" >"$LAB_DIR/disk/$1.delay.new"
	mv "$LAB_DIR/disk/$1.delay.new" "$LAB_DIR/disk/$1.delay"
	lab_stamp "$1" fault disk-slow "$2"
}

lab_disk_repair()
{
	rm -f "$LAB_DIR/disk/$1".{error,error-read,error-write,delay}
	lab_pause_order "$1" r
	lab_stamp "$1" fault disk-repair
}

# Give up the hung paths of a node: requests that hang there get an error. For a node that has lost power.
lab_disk_abort()
{
	local dir=$LAB_DIR/disk path conn paths=()
	for path in "$dir/$1".fuse "$dir/$1"@*.fuse; do
		path=${path##*/} path=${path%.fuse}
		[[ -s $dir/$path.fuse ]] || continue
		lab_pause_order "$path" r 2>/dev/null || :
		paths+=("$path")
	done
	((${#paths[@]} > 0)) || return 0
	lab_wait 1 lab_pid_gone "$(cat "$LAB_DIR/$1/pid" 2>/dev/null || echo 0)" && return 0
	lab_fusectl
	for path in "${paths[@]}"; do
		conn=/sys/fs/fuse/connections/$(<"$dir/$path.fuse")
		[[ ! -e $conn/abort ]] || echo 1 >"$conn/abort"
	done
}

lab_fusectl()
{
	[[ -e /sys/fs/fuse/connections/. ]] || return 0
	mountpoint -q /sys/fs/fuse/connections ||
		mount -t fusectl fusectl /sys/fs/fuse/connections 2>/dev/null || :
}

# Call this before processes are killed: no process may hang in a path any more.
lab_disk_release()
{
	local f back path
	for f in "$LAB_DIR"/disk/*.fuse; do
		[[ -s $f ]] || continue
		path=${f##*/} path=${path%.fuse}
		rm -f "$LAB_DIR/disk/$path".{error,error-read,error-write}
		lab_pause_order "$path" r 2>/dev/null || :
	done
	while read -r f back; do
		# A scenario that was interrupted may have left the device read-only.
		[[ $(losetup -n -O BACK-FILE "$f" 2>/dev/null) != "$back"* ]] || blockdev --setrw "$f" || :
		losetup -d "$f" 2>/dev/null || :
	done <"$LAB_DIR/loops"
	for f in "$LAB_DIR"/disk/*.file; do
		if [[ -e $f ]] && mountpoint -q "$f"; then
			fusermount3 -u "$f" 2>/dev/null || umount -l "$f" || :
		fi
	done
}

lab_disk_destroy()
{
	local f back
	while read -r f back; do
		[[ $(losetup -n -O BACK-FILE "$f" 2>/dev/null) != "$back"* ]] ||
			losetup -d "$f" 2>/dev/null || :
	done <"$LAB_DIR/loops"
	[[ -s $LAB_DIR/zrams ]] || return 0
	while read -r f; do
		lab_wait 5 lab_zram_remove "$f" || echo "$f"
	done <"$LAB_DIR/zrams" >"$LAB_DIR/zrams.left"
	mv "$LAB_DIR/zrams.left" "$LAB_DIR/zrams"
}

lab_zram_remove() { echo "$1" 2>/dev/null >/sys/class/zram-control/hot_remove; }
