# SPDX-License-Identifier: GPL-2.0-or-later
#
# The hardware: node1, node2 and arbiter, their power, and four switches. Guest N has the address 10.77.K.N in network K:
# 0 is for corosync and DRBD, 1 and 2 are the paths of iSCSI, and 3 is for ssh, the power switch and the witness.
# A guest that is fenced, reset or rebooted stays off until the scenario switches it on.

: "${lab:?}" "${shared:?}" "${image:?}" "${here:?}"
declare -A number=([node1]=1 [node2]=2 [arbiter]=3)

# on MACHINE COMMAND...
on() {
	timeout "${patience:-300}" ssh -F /dev/null -q -i "$image/key" -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=20 \
		-o UserKnownHostsFile="$image/known_hosts" -o ControlMaster=auto -o ControlPath="$lab/$1.ssh" -o ControlPersist=yes \
		"root@10.77.3.${number[$1]}" "$(printf '%q ' "${@:2}")"
}

# cables up|down MACHINE NETWORK...: a cable that is down drops all frames. The guest keeps its carrier.
cables() {
	local net
	for net in "${@:3}"; do
		if [ "$1" = up ]; then ip link set "$2-$net" master "switch$net" up; else ip link set "$2-$net" nomaster; fi || return 1
	done
}

start_hardware() {
	local net name
	ip link set lo up
	for net in 0 1 2 3; do
		ip link add "switch$net" address "52:54:00:77:0$net:fe" up type bridge && ip addr add "10.77.$net.254/24" dev "switch$net" || return 1
		for name in "${!number[@]}"; do
			ip tuntap add "$name-$net" mode tap && cables up "$name" $net || return 1
		done
	done
	LAB=$lab EVENTS=$shared/events socat TCP-LISTEN:7001,bind=10.77.3.254,fork EXEC:"$here/lab/power-switch" >/dev/null 2>&1 &
}

# Under emulation, norandmaps saves QEMU from translating each library again for each process.
kernel_options='root=/dev/vda rw console=ttyS0 net.ifnames=0 mitigations=off cryptomgr.notests nokaslr norandmaps audit=0
	apparmor=0 init_on_alloc=0 no_timer_check tsc=reliable nosoftlockup quiet sysctl.kernel.printk=7
	initcall_blacklist=tracer_init_tracefs,trace_eval_init'

lines() { sed -u 's/\r//g'; }
stamp() {
	local line
	while IFS= read -r line; do
		printf '%(%T)T %s\n' -1 "${line%$'\r'}"
	done
}

# supply MACHINE [OPTION...]: run QEMU. The serial ports are the console, the events, and the samples of quorum.
supply() {
	local name=$1 n=${number[$1]} net
	local -a networks=()
	for net in 0 1 2 3; do
		networks+=(-netdev "tap,id=net$net,ifname=$name-$net,script=no,downscript=no"
			-device "virtio-net-pci,netdev=net$net,mac=52:54:00:77:0$net:0$n,romfile=")
	done
	qemu-system-x86_64 -accel "$(<"$image/accelerator")" -M pc,smm=off -m 640 -nodefaults -display none -no-reboot \
		-kernel "$image/kernel" -initrd "$image/initrd" -pidfile "$lab/$name.pid" \
		-append "${kernel_options//$'\n\t'/ } systemd.hostname=$name systemd.machine_id=$(printf %032d "$n") number=$n" \
		-drive "file=$lab/$name.root,if=virtio,cache=unsafe" -drive "file=$lab/$name.data,if=virtio,cache=unsafe" \
		-device i6300esb -device virtio-rng-pci "${networks[@]}" -monitor "unix:$lab/$name.monitor,server,nowait" \
		-serial file:>(stamp >>"$shared/$name.log") -serial file:>(lines >>"$shared/events") \
		-serial file:>(lines >>"$shared/$name.quorum") "${@:2}"
	ssh -F /dev/null -q -O exit -o ControlPath="$lab/$name.ssh" guest
	echo "$(date +%T.%3N) $name goes down" >>"$shared/events"
	rm -f "$lab/$name.pid" "$lab/$name.on"
}

# start MACHINE [OPTION...]
start() {
	: >"$lab/$1.on"
	supply "$@" >>"$shared/$1.qemu" 2>&1 </dev/null &
}

monitor() { echo "$2" | socat -t 100 - "UNIX-CONNECT:$lab/$1.monitor,shut-none"; }
is_up() { [[ $(on "$1" systemctl is-system-running --wait 2>&1) =~ ^(running|degraded)$ ]]; }
is_down() { [ ! -e "$lab/$1.on" ]; }
power_on() { start "$1" && within 300 is_up "$1"; }
power_off() { kill -KILL "$(<"$lab/$1.pid")" && within 10 is_down "$1"; }
shut_down() { on "$1" systemctl --no-block "${2:-poweroff}"; }

# restore MACHINE: it continues from the snapshot.
restore() { cp "${snapshot:?}/$1".{root,data} "$lab/" && start "$1" -loadvm ready && within 120 is_up "$1"; }

# save_all DIRECTORY: the guests stop at the same moment, so that none misses another.
save_all() {
	local name
	for name in "${!number[@]}"; do
		monitor "$name" $'stop\nsavevm ready\nquit' >/dev/null &
	done
	for name in "${!number[@]}"; do
		within 100 is_down "$name" && qemu-img snapshot -l "$lab/$name.root" | grep ready || return 1
	done
	mkdir "$lab/saved" && mv "$lab"/*.{root,data} "$lab/saved/" && mv "$lab/saved" "$1"
}
