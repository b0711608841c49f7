# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# The scenario that cluster.py runs. It boots the machines, prints the directory of the test cluster, and keeps
# it until standard input ends.
LAB_INIT=systemd
LAB_DEVICE=absent
LAB_START_NODES=none
LAB_SAMPLE_MS=200
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool

scenario()
{
	local pid
	# A real disk does not become slow when the nodes are busy.
	while read -r pid; do
		if lab_owns_pid "$pid" && grep -qxE 'nbdkit|nbdfuse|labdelay' "/proc/$pid/comm"; then
			chrt --all-tasks --rr --pid 5 "$pid"
		fi
	done <"$LAB_DIR/pids"
	echo "$LAB_DIR"
	read -r || :
}

scenario_audit() { :; }
