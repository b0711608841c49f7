# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2016
SCENARIO_TEXT="A cluster moves from corosync-qdevice to qarb and back, by the commands of qarbctl-setup(8); quorum is never lost"
LAB_DEVICE=net
LAB_DEVICE_LINES="        heuristics {
            mode: on
            exec_self: /bin/ping -c 1 127.0.0.1
        }"

both_vote()
{
	local n
	for n in node1 node2; do
		lab_require 30 "$n has the vote of $1" lab_votes "$n"
	done
}

# The block of qarbctl-setup(8) that writes new.conf.
commands_of_page()
{
	sed -n '\,^ *cd /etc/corosync$,,/^\.Ed/s/^    //p' "$LAB_TOP/doc/man/qarbctl-setup.8"
}

# The test cluster has a disk and no witness.
make_copy()
{
	lab_in node1 sh -e -c '
		program=$1
		qarbctl() { "$program" "$@"; }
		cp /etc/corosync/corosync.conf /run/lab/old.conf
		eval "$3"
		sed "s/witness: .*/disk: moved/" /etc/corosync/new.conf >/run/lab/copy.conf
		"$1" disk init --config=/run/lab/copy.conf --label moved "$2"
		"$1" check --config=/run/lab/copy.conf' sh "$LAB_QARBCTL" "$LAB_DISK_NODE" "$(commands_of_page)" \
		>"$LAB_DIR/log/convert.log" 2>&1 || lab_fail "convert: $(tail -n 1 "$LAB_DIR/log/convert.log")"
}

scenario()
{
	local n
	lab_expect voted node1 node2
	both_vote corosync-qdevice
	lab_expect steady node1 node2
	lab_in node1 crm_attribute --name maintenance-mode --update true
	make_copy
	for n in node1 node2; do
		lab_device_stop "$n"
	done
	LAB_DEVICE=qarb
	lab_take copy.conf "to qarb"
	for n in node1 node2; do
		lab_device_start "$n"
	done
	both_vote qarb
	lab_require 10 "node1 runs the check of corosync-qdevice" lab_is_fit node1
	[[ $(lab_status node1 | jq .heuristics.checks) == 1 ]] || lab_blame reported "the check was not converted"
	lab_in node1 crm_attribute --name maintenance-mode --delete
	sleep 3
	lab_in node1 crm_attribute --name maintenance-mode --update true
	for n in node1 node2; do
		lab_device_stop "$n"
	done
	LAB_DEVICE=net
	lab_take old.conf "back to corosync-qdevice"
	for n in node1 node2; do
		lab_device_start "$n"
	done
	both_vote "corosync-qdevice again"
	lab_in node1 crm_attribute --name maintenance-mode --delete
	sleep 2
	lab_expect voting node1 node2
}
