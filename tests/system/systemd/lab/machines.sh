# SPDX-License-Identifier: GPL-2.0-or-later
#
# The hardware of a test cluster: four nodes, four machines for witnesses, their power, and three switches. Machine N has the
# addresses 10.77.0.N (eth0, link 0 of knet), 10.78.0.N (eth1, link 1) and 10.79.0.N (eth2, the way to the witnesses).
# The last five machines are off until a scenario switches them on.

: "${lab:?}" "${here:?}"
machines=(node1 node2 arbiter arbiter2 arbiter3 arbiter4 node3 node4)
shared=$lab/shared

# on MACHINE COMMAND...: only a machine has /lab, so the command never runs anywhere else. It is ended after
# $deadline seconds.
on() {
	local pid
	read -r pid <"$shared/$1.pid" || return 125
	timeout "${deadline:-300}" nsenter -t "$pid" -a -- env -i -C /lab PATH=/usr/local/bin:/usr/sbin:/usr/bin HOME=/root \
		LC_ALL=C.UTF-8 ${CFLAGS:+"CFLAGS=$CFLAGS"} "${@:2}"
}

# put MACHINE DIRECTORY FILE...
put() { cp "${@:3}" "/proc/$(<"$shared/$1.pid")/root$2"; }

# cables up|down MACHINE NETWORK...
cables() {
	local net
	for net in "${@:3}"; do
		ip link set "$2-$net" "$1" || return 1
	done
}

wire() {
	local name=$1 number=$2 net
	mkdir "$lab/$name" "$shared/cgroup/$name"
	: >"$lab/$name/net"
	unshare --net="$lab/$name/net" ip link set lo up
	for net in 0 1 2; do
		ip link add "$name-$net" master "switch$net" type veth peer name "eth$net" netns "$lab/$name/net"
		nsenter --net="$lab/$name/net" ip -batch - <<-END
			addr add 10.$((77 + net)).0.$number/24 dev eth$net
			link set eth$net up
		END
	done
}

# Boot the machine whenever it has power. A reboot takes a few seconds.
supply() {
	local name=$1
	set +e
	mkfifo "$lab/$name/silence"
	while :; do
		# Most machines are off all the time. Unlike sleep, this starts no process.
		while [ -e "$shared/$name.off" ]; do
			read -r -t 0.5 <>"$lab/$name/silence"
		done
		cables up "$name" 0 1 2
		(
			echo "$BASHPID" >"$shared/cgroup/$name/cgroup.procs" &&
				exec setsid nsenter --net="$lab/$name/net" unshare --mount --uts --ipc --pid --cgroup --fork \
					--kill-child --propagation private -- "$here/lab/boot" "$name" "$lab"
		)
		cables down "$name" 0 1 2
		echo "$(date +%T.%3N) $name goes down" >>"$shared/events"
		rm -f "$shared/$name.pid"
		sleep 3
		find "$shared/cgroup/$name" -mindepth 1 -depth -type d -delete
	done
}

is_up() { [[ $(on "$1" systemctl is-system-running 2>&1) =~ ^(running|degraded)$ ]]; }
is_down() { [ ! -e "$shared/$1.pid" ]; }

# The cables go first, because a machine without power does not close its connections.
power_off() {
	: >"$shared/$1.off"
	cables down "$1" 0 1 2 && echo 1 >"$shared/cgroup/$1/cgroup.kill" && within 30 is_down "$1"
}
power_on() { rm -f "$shared/$1.off" && within 90 is_up "$1"; }

# reboots MACHINE COMMAND...: the machine goes down after that command.
reboots() {
	local pid
	pid=$(<"$shared/$1.pid") && "${@:2}" && within 90 test ! -e "/proc/$pid" && within 5 is_down "$1"
}

# pause MACHINE SECONDS: as a hypervisor pauses a guest.
pause() {
	echo 1 >"$shared/cgroup/$1/cgroup.freeze" && sleep "$2" && echo 0 >"$shared/cgroup/$1/cgroup.freeze"
}

# register NAME NUMBER: its host name and its keys for ssh. Root of a node may log in everywhere, and knows each machine
# only by its name.
register() {
	local host=$1 net=77
	[[ $1 == node* ]] || host=$1.example.org net=79
	echo "10.$net.0.$2 $host" >>"$lab/hosts"
	mkdir -m 700 "$lab/$1/ssh"
	ssh-keygen -q -t ed25519 -N '' -C "$host" -f "$lab/$1/host-key"
	echo "$host $(<"$lab/$1/host-key.pub")" >>"$lab/known_hosts"
	[[ $1 == node* ]] || return 0
	ssh-keygen -q -t ed25519 -N '' -C "root@$host" -f "$lab/$1/ssh/id_ed25519"
	cat "$lab/$1/ssh/id_ed25519.pub" >>"$lab/authorized_keys"
}

start_machines() {
	local i name
	for i in 0 1 2; do
		ip link add "switch$i" up type bridge
	done
	echo '127.0.0.1 localhost' >"$lab/hosts"
	for i in "${!machines[@]}"; do
		wire "${machines[i]}" $((i + 1))
		register "${machines[i]}" $((i + 1))
	done
	touch "$shared"/{arbiter{2,3,4},node{3,4}}.off
	for name in "${machines[@]}"; do
		cp "$lab"/{known_hosts,authorized_keys} "$lab/$name/ssh/"
		supply "$name" >"$lab/$name/console" 2>&1 </dev/null &
	done
}

# save_logs DIRECTORY: also of machines that are off.
save_logs() {
	local name
	for name in "${machines[@]}"; do
		[ -e "$lab/$name/installed" ] || continue
		journalctl -D "$lab/$name/upper/var/log/journal" -o short-precise | cat "$lab/$name/console" - >"$1/$name.log"
	done
	cp "$shared/events" "$1/"
	find "$shared" -maxdepth 1 -name '*.quorum' -exec cp -t "$1" {} +
}
