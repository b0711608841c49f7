# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# The arbiters of a test cluster, how the nodes learn about them, and the loss of some of several.
#
# With LAB_ARBITERS, such as disk,disk,witness, the cluster has these arbiters. The disks are called disk0,
# disk1 and so on, and LAB_DISK says which paths the nodes have to them (disk.sh). The witnesses are called
# witness, witness2 and so on (witness.sh). One may be a bucket (bucket.sh). Without LAB_ARBITERS there is
# one disk or one witness.

# In the order of LAB_ARBITERS. qarbd numbers them by name instead.
lab_arbiter_names()
{
	local kind disks=0 witnesses=0 kinds=${LAB_ARBITERS//,/ }
	[[ -n $kinds ]] || kinds=$([[ $LAB_DISK == witness ]] && echo witness || echo disk)
	for kind in $kinds; do
		case $kind in
		disk)
			echo "disk$disks"
			disks=$((disks + 1))
			;;
		witness)
			witnesses=$((witnesses + 1))
			[[ $witnesses == 1 ]] && echo witness || echo "witness$witnesses"
			;;
		bucket) echo bucket ;;
		*) lab_fail "LAB_ARBITERS=$LAB_ARBITERS: must be disk, witness or bucket, with commas between" ;;
		esac
	done
}

lab_disk_names() { lab_arbiter_names | grep '^disk' || :; }
lab_witness_names() { lab_arbiter_names | grep '^witness' || :; }

# The name of an arbiter in commands.
lab_arbiter_device()
{
	if [[ $1 == disk* ]]; then
		lab_path_link "$(lab_path node1 "$1")"
	elif [[ $1 == bucket ]]; then
		lab_bucket_device
	else
		lab_witness_device "$1"
	fi
}

# The arbiters in corosync.conf. A single one is written as LAB_ARBITER says, or in the most common form.
lab_arbiter_conf()
{
	local a device
	if [[ -z $LAB_ARBITERS$LAB_ARBITER && $LAB_DISK == witness ]]; then
		device=${LAB_DISK_NODE#witness:}
		echo "            witness: ${device//,/ }"
		return
	fi
	echo "            arbiter {"
	if [[ -z $LAB_ARBITERS && $LAB_DISK == witness ]]; then
		lab_arbiter_section w1 witness "$LAB_ARBITER"
	elif [[ -z $LAB_ARBITERS ]]; then
		lab_arbiter_section san1 disk "${LAB_ARBITER:-device: $LAB_DISK_NODE}"
	else
		for a in $(lab_arbiter_names); do
			device=$(lab_arbiter_device "$a")
			case $a in
			disk*) lab_arbiter_section "$a" disk "device: $device" ;;
			bucket) lab_arbiter_section "$a" bucket "url: $device" ;;
			*)
				device=${device#witness:}
				lab_arbiter_section "$a" witness "host: ${device%\?*}" \
					"tls: $([[ $LAB_WITNESS_KEYS == none ]] && echo off || echo on)"
				;;
			esac
		done
	fi
	echo "            }"
}

# lab_arbiter_section NAME TYPE LINE...
lab_arbiter_section()
{
	printf '                %s {\n                    type: %s\n' "$1" "$2"
	printf '                    %s\n' "${@:3}"
	printf '                }\n'
}

# Give each arbiter slots for the nodes, in the same order on all: lab_disk_format [OPTION...]
lab_disk_format()
{
	local a n qarbctl ids=
	for n in ${LAB_LISTED:-$(lab_node_names)}; do
		ids+=${ids:+,}$(lab_nodeid_of "$n")
	done
	for a in $(lab_arbiter_names); do
		for n in $(lab_node_names); do
			[[ $n == node1 || $LAB_DISK == private ]] || continue
			qarbctl=$LAB_QARBCTL
			[[ $a != witness* ]] || qarbctl=$(lab_program "$n" qarbctl)
			lab_in "$n" "$qarbctl" disk init "$@" --label "lab${LAB_ARBITERS:+-$a}" \
				--cluster "$LAB_DISK_CLUSTER" --nodes "$ids" "$(lab_arbiter_device "$a")" \
				>>"$LAB_DIR/log/disk-init.log" 2>&1 ||
				lab_fail "disk init on $n: $(tail -n 1 "$LAB_DIR/log/disk-init.log")"
		done
	done
}

# ---- some of several fail

# The last arbiters of the list: lab_arbiters_last COUNT
lab_arbiters_last() { lab_arbiter_names | tail -n "$1"; }

# From now on no node reaches these arbiters: requests to disks hang, and the others are cut off.
lab_arbiters_lose()
{
	local a n
	for a in "$@"; do
		if [[ $a != disk* ]]; then
			lab_isolate "$a"
			continue
		fi
		for n in $(lab_node_names); do
			lab_disk_stall "$(lab_path "$n" "$a")"
		done
	done
}

# Repair every path to a disk, and every cable.
lab_arbiters_back()
{
	local n path
	lab_heal
	[[ $LAB_DISK == faulty ]] || return 0
	for n in $(lab_node_names); do
		for path in $(lab_paths_of "$n"); do
			lab_disk_repair "$path"
		done
	done
}

# Every answer of an arbiter comes this many ms late: lab_arbiter_slow ARBITER MS
lab_arbiter_slow()
{
	local n
	for n in $(lab_node_names); do
		if [[ $1 != disk* ]]; then
			lab_path_slow "$n" $(($2 / 2)) $(($2 - $2 / 2)) "$1"
		else
			lab_disk_slow "$(lab_path "$n" "$1")" "$2"
		fi
	done
}

# LAB_LOST arbiters are lost. A cluster with three tolerates the loss of one.
scene_arbiters_lost()
{
	# shellcheck disable=SC2046
	lab_arbiters_lose $(lab_arbiters_last "$LAB_LOST")
}
