# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# Nodes, cables and the switch. A node is a process tree with its own pid, mount, network, UTS and IPC
# namespace. Its state stays in LAB_DIR/NAME while its power is off. The switch and the management network are
# one more network namespace each. "qnetd", "bucket", "witness", "witness2" and so on are nodes, too, but without a BMC.

lab_id_of()
{
	case $1 in
	node*) echo "${1#node}" ;;
	witness) echo 98 ;;
	witness?) echo $((99 - ${1#witness})) ;;
	bucket) echo 95 ;;
	qnetd) echo 99 ;;
	*) lab_fail "no node is called $1" ;;
	esac
}

# The id of the node in the cluster.
lab_nodeid_of() { echo $((LAB_ID_BASE + $(lab_id_of "$1"))); }

lab_addr() { echo "10.77.0.$(lab_id_of "$1")"; }

lab_addr6() { echo "fd00:77::$(lab_id_of "$1")"; }

lab_ns_hold()
{
	local pid own
	lab_spawn "$1.log" unshare --net -- sleep infinity
	pid=$LAB_SPAWNED
	own=$(readlink /proc/self/ns/net)
	lab_wait 5 lab_ns_apart "$pid" "$own" || lab_fail "no network namespace for the $1"
	echo "$pid" >"$LAB_DIR/state/$1"
}

lab_ns_apart()
{
	local ns
	ns=$(readlink "/proc/$1/ns/net") && [[ $ns != "$2" ]]
}

lab_switch() { nsenter -t "$(<"$LAB_DIR/state/switch")" -n -- "$@"; }
lab_mgmt() { nsenter -t "$(<"$LAB_DIR/state/mgmt")" -n -- "$@"; }

lab_network_create()
{
	lab_ns_hold switch
	lab_ns_hold mgmt
	lab_switch sh -e -c '
		ip link set lo up
		ip link add br0 type bridge forward_delay 0 mcast_snooping 0
		ip link set br0 up
		nft add table bridge lab
		nft add chain bridge lab cuts "{ type filter hook forward priority 0; }"'
	# A bridge takes the lowest address of its ports, and that changes as nodes come and go. The BMCs are on
	# the bridge and must keep their addresses.
	lab_mgmt sh -e -c '
		ip link set lo up
		ip link add br0 address 02:00:00:00:78:00 type bridge forward_delay 0 mcast_snooping 0
		ip link set br0 up'
}

# A busy machine reuses a pid within a minute, so the time of the start must match too.
lab_node_pid()
{
	local pid started stat
	{
		read -r pid <"$LAB_DIR/$1/pid" && read -r started <"$LAB_DIR/$1/started" && read -r -a stat <"/proc/$pid/stat"
	} 2>/dev/null && [[ ${stat[21]} == "$started" ]] && echo "$pid"
}

lab_has_power() { lab_node_pid "$1" >/dev/null; }

# Has a node that was fenced booted since? Its BMC may get an order to switch it off while it boots.
lab_booted()
{
	[[ $(grep -E "^[0-9]+ $1 (bmc|power) " "$LAB_DIR/events" | grep -v " bmc power 1" | tail -n 1) == \
		*" $1 power on"* ]]
}

# Run a command in a node and wait for it: lab_in NODE COMMAND...
# A caller that starts something for one boot of a node sets LAB_BOOT_PID to the pid of that boot, and ends with
# it.
lab_in()
{
	local pid
	pid=$(lab_node_pid "$1") || {
		[[ -z ${LAB_BOOT_PID:-} ]] || exit 0
		return 125
	}
	[[ -z ${LAB_BOOT_PID:-} || $pid == "$LAB_BOOT_PID" ]] || exit 0
	shift
	QARB_LAB=$LAB_ID nsenter -t "$pid" -a -- "$@"
}

# Start a program in a node, as a child of its pid 1: lab_bg NODE LOG COMMAND...
lab_bg()
{
	local node=$1 log=$LAB_DIR/$1/$2
	shift 2
	# shellcheck disable=SC2016
	lab_in "$node" sh -c 'l=$1; shift; setsid "$@" >>"$l" 2>&1 </dev/null &' sh "$log" "$@"
}

# Power a node on. It has its cables and a sampler, but runs no cluster. LAB_DIR/rc.local runs in it, if that
# file exists.
lab_power_on()
{
	# A BMC may switch the node on at the same moment. The lock of a caller that was killed times out.
	local lock=$LAB_DIR/state/$1.booting
	lab_wait 15 mkdir "$lock" 2>/dev/null || :
	lab_has_power "$1" || lab_boot_machine "$1"
	rm -rf "$lock"
}

lab_boot_machine()
{
	local node=$1 dir=$LAB_DIR/$1 pid id end
	mkdir -p "$dir/log" "$LAB_RAM/$node"/{etc,etc.work,varlib,varlib.work}
	rm -f "$dir/pid"
	id=$(lab_id_of "$node")
	if lab_boots_systemd "$node"; then
		lab_systemd_spawn "$node" >>"$dir/boot.log" 2>&1 </dev/null 9>&- &
	else
		QARB_LAB=$LAB_ID setsid unshare --mount --net --uts --ipc --pid --fork --kill-child -- \
			"$LAB_HOME/node-boot" "$LAB_DIR" "$node" "$LAB_BIN" >>"$dir/boot.log" 2>&1 </dev/null &
	fi
	echo $! >>"$LAB_DIR/pids"
	disown $!
	lab_wait 10 test -s "$dir/pid" || lab_fail "$node did not boot: $(tail -n 1 "$dir/boot.log")"
	pid=$(<"$dir/pid")
	lab_switch ip link del "p$id" 2>/dev/null || :
	if [[ $node == witness* && $LAB_WITNESS_CABLE == slow || $node == "$LAB_SLOW_NODE" ]]; then
		lab_spawn "labwire-$node.log" chrt -r 10 "$LAB_BIN/labwire" "$pid" eth0 \
			"$(<"$LAB_DIR/state/switch")" "p$id" "$LAB_DIR/state/$node.delays" "$LAB_SEED"
		lab_wait 5 lab_switch ip link show "p$id" >/dev/null 2>&1 ||
			lab_fail "no cable: $(tail -n 1 "$LAB_DIR/log/labwire-$node.log")"
	else
		lab_switch ip link add "p$id" type veth peer name eth0 netns "$pid"
	fi
	lab_switch sh -e -c "
		ip link set p$id master br0
		ip link set p$id up"
	lab_mgmt sh -e -c "
		ip link del m$id 2>/dev/null || :
		ip link add m$id type veth peer name eth1 netns $pid
		ip link set m$id master br0
		ip link set m$id up"
	# A machine keeps its addresses over a loss of power, and other machines remember them.
	printf -v end '%02d' "$id"
	lab_in "$node" sh -e -c "
		ip link set lo up
		ip link set eth0 address 02:00:00:00:77:$end
		ip link set eth1 address 02:00:00:00:78:$end
		ip addr add 10.77.0.$id/24 dev eth0
		ip addr add 10.78.0.$id/24 dev eth1
		ip link set eth0 up
		ip link set eth1 up"
	if [[ $LAB_WITNESS_IP == 6 ]]; then
		lab_in "$node" ip addr add "$(lab_addr6 "$node")/64" dev eth0 nodad
		[[ $node != witness* ]] || lab_in "$node" ip -4 addr flush scope global
	fi
	case $node in
	qnetd | bucket) ;;
	witness*) lab_witness_mount "$node" ;;
	*)
		lab_disks_attach "$node"
		[[ $LAB_SAMPLER == no ]] || lab_boots_systemd "$node" || lab_sampler_start "$node"
		;;
	esac
	[[ ! -x $LAB_DIR/rc.local ]] || lab_in "$node" /run/lab/rc.local
	! lab_boots_systemd "$node" || lab_systemd_release "$node"
	lab_stamp "$node" power on
}

# lab_sampler_start NODE [NAME-OF-THE-SAMPLES]
lab_sampler_start()
{
	lab_bg "$1" sampler.log chrt -r 10 "$LAB_BIN/labsampler" "$LAB_DIR/samples/${2:-$1}" "$LAB_SAMPLE_MS" \
		"$LAB_ID_BASE"
}

# Silent loss of power. The cable goes first, so that no FIN or RST leaves the node, and then everything else.
lab_power_off()
{
	local node=$1 id
	id=$(lab_id_of "$node")
	lab_has_power "$node" || return 0
	lab_stamp "$node" power off
	lab_switch ip link set "p$id" down || :
	lab_lose_unflushed "$node"
	lab_kill_node "$node"
	lab_switch ip link del "p$id" 2>/dev/null || :
	lab_mgmt ip link del "m$id" 2>/dev/null || :
}

lab_lose_unflushed()
{
	case $1 in
	witness*) lab_witness_crash "$1" ;;
	node*) lab_systemd_crash "$1" ;;
	esac
}

# Several nodes lose power at the same moment.
lab_power_off_all()
{
	local n pid cables='' pids=()
	for n in "$@"; do
		pid=$(lab_node_pid "$n") || continue
		pids+=("$pid")
		cables+="link set p$(lab_id_of "$n") down"$'\n'
	done
	for n in "$@"; do
		lab_stamp "$n" power off
	done
	lab_switch ip -batch - <<<"$cables"
	for n in "$@"; do
		lab_lose_unflushed "$n"
	done
	kill -KILL "${pids[@]}" 2>/dev/null || :
	for n in "$@"; do
		lab_kill_node "$n"
		lab_switch ip link del "p$(lab_id_of "$n")" 2>/dev/null || :
		lab_mgmt ip link del "m$(lab_id_of "$n")" 2>/dev/null || :
	done
}

# A worker that hangs on a stalled disk path keeps the pid namespace alive, so give up the path.
lab_kill_node()
{
	local pid
	if pid=$(lab_node_pid "$1"); then
		kill -KILL "$pid" 2>/dev/null || :
		if ! lab_wait 1 lab_pid_gone "$pid"; then
			lab_disk_abort "$1"
			lab_wait 10 lab_pid_gone "$pid" || lab_say "$1 does not die"
		fi
	fi
	rm -f "$LAB_DIR/$1/pid"
}

lab_pid_gone()
{
	local stat
	read -r stat 2>/dev/null <"/proc/$1/stat" || return 0
	[[ ${stat##*) } == Z* ]]
}

# Cut the cable between two nodes, in both directions or only from the first to the second.
lab_cut()
{
	local a b
	a=$(lab_id_of "$1") b=$(lab_id_of "$2")
	lab_switch nft add rule bridge lab cuts iifname "p$a" oifname "p$b" drop
	[[ ${3:-both} == one ]] ||
		lab_switch nft add rule bridge lab cuts iifname "p$b" oifname "p$a" drop
	lab_stamp lab fault cut "$1" "$2" "${3:-both}"
}

# From one moment on, only nodes of the same group can talk to each other: lab_split 1,2 3,4,5
# This replaces all earlier cuts.
lab_split()
{
	local rules='flush chain bridge lab cuts' a b i k
	local groups=("$@")
	for ((i = 0; i < $#; i++)); do
		for ((k = 0; k < $#; k++)); do
			((i != k)) || continue
			for a in ${groups[i]//,/ }; do
				for b in ${groups[k]//,/ }; do
					rules+=$'\n'"add rule bridge lab cuts iifname p$a oifname p$b drop"
				done
			done
		done
	done
	lab_switch nft -f - <<<"$rules"
	lab_stamp lab fault split "$@"
}

# This machine can no longer talk to any other one.
lab_isolate()
{
	local port
	port=p$(lab_id_of "$1")
	lab_switch nft -f - <<-END
		add rule bridge lab cuts iifname $port drop
		add rule bridge lab cuts oifname $port drop
	END
	lab_stamp lab fault isolate "$1"
}

# Delay the frames between LAB_SLOW_NODE and all other nodes: lab_cable_slow MS-TO-IT MS-FROM-IT
lab_cable_slow()
{
	local n
	for n in $(lab_node_names); do
		[[ $n == "$LAB_SLOW_NODE" ]] || lab_path_slow "$n" "$1" "$2" "$LAB_SLOW_NODE"
	done
}

lab_heal()
{
	lab_switch nft flush chain bridge lab cuts
	lab_stamp lab fault heal
}
