# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2153
SCENARIO_TEXT="A new user types what qarb-witness(8) says on three machines, at most eight commands: both nodes of a running cluster have the vote"
LAB_DEVICE=none
LAB_DISK=witness
LAB_PACEMAKER=no
LAB_FENCING=no
LAB_LEFT_OUT=none

# The commands of the manual page under a comment, with continued lines joined: commands_of "on one node"
commands_of() { lab_manual doc/man/qarb-witness.8 "$1" | sed -z 's/\\e\n *//g' | grep -v -e "$LAB_LEFT_OUT"; }

# A machine of its own, as far as a user sees it: what is installed below /usr is seen there alone. No
# systemd, no package server and no sshd runs in it, so what is asked of them is done by hand.
machine_for_user()
{
	lab_in "$1" sh -e -c '
		mkdir -p /run/user/usr /run/user/work /run/user/source /run/user/source.work /run/user/bin /run/user/top/qarb
		mount -t overlay overlay -o lowerdir=/usr,upperdir=/run/user/usr,workdir=/run/user/work /usr
		mount -t overlay overlay -o "lowerdir=$1,upperdir=/run/user/source,workdir=/run/user/source.work" \
			/run/user/top/qarb
		rm -f /usr/sbin/qarb* /usr/sbin/fence_qarb
		echo "10.77.0.98 arbiter.example.org" >>/etc/hosts
		cp /run/lab/user/* /run/user/bin/' sh "$LAB_TOP"
}

write_commands()
{
	mkdir -p "$LAB_DIR/user"
	# Each package that is asked for is one of this machine.
	cat >"$LAB_DIR/user/apt-get" <<-'END'
		#!/bin/sh
		for word; do
			case $word in -* | update | install) ;; *) dpkg -s "$word" >/dev/null || exit 100 ;; esac
		done
	END
	printf '#!/bin/sh\n[ "${1%%%%:*}" = root@arbiter.example.org ] && cp "/run/lab/ssh${1#*:}" "$2"\n' \
		>"$LAB_DIR/user/scp"
	# The programs under test are installed as they are. After a change of the source, each machine would build them again.
	cat >"$LAB_DIR/user/make" <<-'END'
		#!/bin/sh
		exec /usr/bin/make $(find build/release build/witness -maxdepth 1 -type f -executable -printf '--old-file=%p ') "$@"
	END
	cat >"$LAB_DIR/user/systemctl" <<-END
		#!/bin/sh
		[ "\$1" = restart ] || exit 0
		shift
		for unit; do
			command=\$(sed -n 's/^ExecStart=//p' "/lib/systemd/system/\$unit.service")
			grep -q '^DynamicUser=yes' "/lib/systemd/system/\$unit.service" &&
				command="setpriv --reuid $LAB_WITNESS_UID --regid $LAB_WITNESS_UID --clear-groups \$command"
			OPTIONS= ; eval "setsid \$command" >>"/var/log/\$unit" 2>&1 </dev/null &
		done
	END
	chmod +x "$LAB_DIR"/user/*
}

# pcs has no daemon here that would take the file to the other nodes.
type_pcs()
{
	local n
	for n in node1 node2; do
		lab_in "$n" sh -e -c "${1/#pcs /pcs --corosync_conf=/etc/corosync/corosync.conf }"
	done
	lab_in node1 corosync-cfgtool -R
}

# usage: type_all MACHINE TITLE
type_all()
{
	local command
	while read -r command; do
		echo "$1: $command" >>"$LAB_DIR/log/typed"
		case $command in
		pcs\ *) type_pcs "$command" ;;
		*)
			lab_in "$1" env -u BUILD -u MAKEFLAGS -u MAKELEVEL sh -e -c \
				'cd /run/user/top; PATH=/run/user/bin:$PATH; eval "$1"' sh "$command"
			;;
		esac >>"$LAB_DIR/log/typed" 2>&1 </dev/null || lab_blame typed "on $1: $command: $(tail -n 1 "$LAB_DIR/log/typed")"
	done < <(commands_of "$2")
}

scenario()
{
	local n count
	lab_expect steady node1 node2
	write_commands
	lab_power_on witness
	for n in witness node1 node2; do
		machine_for_user "$n"
	done
	type_all witness "on the third machine"
	lab_require 10 "the witness serves" lab_witness_serves
	mkdir -p "$LAB_DIR/ssh$LAB_WITNESS_STATE/tls"
	lab_in witness cat "$LAB_WITNESS_STATE/tls/keys.psk" >"$LAB_DIR/ssh$LAB_WITNESS_STATE/tls/keys.psk"
	type_all node1 "on each node"
	type_all node2 "on each node"
	type_all node1 "on one node"
	for n in node1 node2; do
		lab_demand 40 voted "$n has the vote" lab_votes "$n"
		lab_in "$n" qarbctl status | grep -q '^vote: *YES' || lab_blame voted "qarbctl status on $n says no vote"
	done
	count=$(for n in "on the third machine" "on each node" "on one node"; do commands_of "$n"; done | wc -l)
	echo "  $count commands" >>"$LAB_DIR/timeline"
	((count >= 4 && count <= 8)) || lab_blame typed "$count commands: at most 8 are wanted"
	lab_expect voting node1 node2
}
