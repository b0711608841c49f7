# SPDX-License-Identifier: GPL-2.0-or-later
#
# iSCSI arrays, served by tgtd. Array A has one LUN, and the addresses 10.77.1.20A and 10.77.2.20A.

: "${lab:?}" "${shared:?}"
export TGT_IPC_SOCKET=$lab/tgt

lun() { echo "/dev/disk/by-id/dm-uuid-mpath-360000000000000000e000000000${1}0001"; }

log_in() {
	on "$1" sh -e -c "for net in 1 2; do
		iscsiadm -m node -T iqn.2026-01.org.example:array$2 -p 10.77.\$net.20$2 -o new
		iscsiadm -m node -T iqn.2026-01.org.example:array$2 -p 10.77.\$net.20$2 --login
	done" && within 120 has_two_paths "$1" "$2"
}
has_two_paths() { [ "$(on "$1" sh -c "ls /sys/block/\$(basename \$(realpath $(lun "$2")))/slaves" | wc -l)" = 2 ]; }

# start_array A: array 1 has sectors of 4096 bytes.
start_array() {
	local -a tgt=(tgtadm --lld iscsi --tid "$1")
	if [ ! -e "$shared/tgtd.log" ]; then
		tgtd -f >"$shared/tgtd.log" 2>&1 &
		within 20 tgtadm --op show --mode system || return 1
	fi
	truncate -s 8M "$lab/lun$1" && ip addr add "10.77.1.20$1/24" dev switch1 && ip addr add "10.77.2.20$1/24" dev switch2 &&
		"${tgt[@]}" --op new --mode target -T "iqn.2026-01.org.example:array$1" &&
		"${tgt[@]}" --op new --mode logicalunit --lun 1 -b "$lab/lun$1" --blocksize $(($1 == 1 ? 4096 : 512)) &&
		"${tgt[@]}" --op bind --mode target -I ALL
}

# add_array A: both nodes get its LUN as a multipath device.
add_array() { start_array "$1" && both log_in "$1"; }

# array A dies|returns: nothing comes from it meanwhile, and multipath queues all requests.
array() {
	local verb=add
	[ "$2" = dies ] || verb=del
	ip rule $verb from "10.77.1.20$1" blackhole && ip rule $verb from "10.77.2.20$1" blackhole
}

# path_writes NODE A: for each path, the number of its writes and its address.
path_writes() {
	on "$1" sh -c "cd /sys/block/\$(basename \$(realpath $(lun "$2")))/slaves && for path in *; do
		echo \$(awk '{ print \$5 }' \$path/stat) \$(cat \$path/device/../../connection*/iscsi_connection/*/address)
	done"
}

# active_network NODE A: that of the path which multipath uses now. Another path may have more writes from earlier.
active_network() {
	{ path_writes "$@" && sleep 3 && path_writes "$@"; } |
		awk '$2 in before { print $1 - before[$2], $2 } { before[$2] = $1 }' | sort -n | tail -n 1 | cut -d . -f 3
}
