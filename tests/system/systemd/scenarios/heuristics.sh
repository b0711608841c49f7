# SPDX-License-Identifier: GPL-2.0-or-later
#
# A heuristic sees the same under corosync-qdevice, after setup, and with a witness. It may pass only on the primary.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

# It records what it sees and what it may do, and passes only on node1.
write_probe() {
	on "$1" sh -c 'cat >/usr/local/bin/probe && chmod 755 /usr/local/bin/probe' <<-'END'
		#!/bin/bash
		try() { "$@" >/dev/null 2>&1; echo "$*: $?"; }
		files=$(readlink /proc/$$/fd/[012])
		{
			printf '<%s>' "$@"
			echo "$files|$PWD|$HOME|$LANG|$LC_ALL|$PATH|$SITE|$EDITED|$(umask)|$(id)"
			grep -E '^(Cap|NoNewPrivs|Seccomp|SigBlk)' /proc/self/status
			trap -p | grep SIG
			ulimit -S -c -n -s
			ps -o cls=,ni= $$
			cat /proc/self/oom_score_adj
			try touch /etc/probed /usr/probed /home/probed
			try test -e /tmp/outside
			try su -s /bin/sh -c 'echo >/dev/stderr' nobody
			try unshare --net true
			try setarch -R true
		} >/run/seen.$$
		mv /run/seen.$$ /run/seen
		[ "$HOSTNAME" = node1 ]
	END
}

add_heuristic() {
	write_probe "$1" && write_qdevice "$1" && on "$1" sh -ec '
		touch /tmp/outside
		echo "SITE=north pole " >>/etc/default/corosync-qdevice
		mkdir -p /etc/systemd/system/corosync-qdevice.service.d
		printf "[Service]\nEnvironment=EDITED=yes\n" >/etc/systemd/system/corosync-qdevice.service.d/override.conf
		systemctl daemon-reload' &&
		on "$1" sed -i '/model: net/r /dev/stdin' "${conf:?}" <<-END
			heuristics {
			    mode: on
			    interval: 2000
			    exec_primary: /usr/local/bin/probe it's "a \"b\"" c\ d \$HOME $(seq -s ' ' 100)
			}
		END
}

start_qdevice() {
	on arbiter systemctl start corosync-qnetd && on node1 corosync-cfgtool -R &&
		both on systemctl enable --now corosync-qdevice && within 60 both qnetd_votes
}

next_run() { on node1 rm -f /run/seen && within 60 on node1 test -e /run/seen; }
record_run() { next_run && told on node1 cat /run/seen >"${lab:?}/seen" && grep '|north pole|yes|' "$lab/seen"; }
sees_the_same() { next_run && on node1 cat /run/seen | diff "$lab/seen" -; }
is_only_unfit() { told on "$1" qarbctl health --accept=not-fit | grep -z ': HEALTHY.*is not fit'; }
has_no_error() { ! on "$1" journalctl -q -t qarbd -p err | grep .; }
rests() { on "$1" qarbctl status --output-as=prometheus | grep -x 'qarb_resting 1'; }

nothing_has_changed() {
	step "the heuristic sees the same" sees_the_same
	step "both nodes have the vote" both votes
	step "health names only the heuristic" within 60 both is_only_unfit
	step "no error is logged" both has_no_error
}

make_nodes 2 ''
step "the nodes get a heuristic" both add_heuristic
step "corosync-qdevice starts" start_qdevice
step "it runs the heuristic" record_run
step "a new record of quorum begins" both forget_quorum
step "qarbd takes over" change setup
nothing_has_changed
step "setup moves to a witness" change setup witness:arbiter.example.org
nothing_has_changed
step "the cluster rests" within 120 both rests
step "no node has lost quorum" both kept_quorum
