# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2016
SCENARIO_TEXT="Two nodes run with what qarbctl convert makes of each file of the old quorum disk and of corosync-qdevice"
LAB_DEVICE=qarb
LAB_PACEMAKER=no
LAB_FENCING=no

# What the files' checks look for.
make_targets()
{
	local n
	for n in node1 node2; do
		lab_in "$n" sh -e -c '
			ip address add 192.0.2.1/32 dev lo
			ip address add 192.0.2.254/32 dev lo
			echo "192.0.2.1 router-a router-b router-c" >>/etc/hosts
			for dir in /srv /opt /usr/local/bin; do
				mount -t tmpfs tmpfs "$dir"
			done
			mkdir -p /srv/data "/opt/my checks" /etc/qarb
			touch /srv/file /srv/data/ready
			for check in "/opt/my checks/db port" /usr/local/bin/check_db /etc/qarb/check; do
				ln -s /bin/true "$check"
			done' || lab_fail "$n: the targets of the checks cannot be made"
	done
}

# The test cluster's nodes and disk, and the rest as it is printed: run_with FILE
run_with()
{
	local name=${1##*/} n checks
	"$LAB_QARBCTL" convert "$1" >"$LAB_DIR/quorum.conf" 2>>"$LAB_DIR/log/convert.log" ||
		lab_blame reported "convert $name: $(tail -n 1 "$LAB_DIR/log/convert.log")"
	lab_corosync_conf | sed '/^quorum {/,/^}/d' >"$LAB_DIR/copy.conf"
	sed -E "s#^( *)(disk|witness): .*#\1disk: $LAB_DISK_NODE#" "$LAB_DIR/quorum.conf" >>"$LAB_DIR/copy.conf"
	for n in node1 node2; do
		lab_device_stop "$n"
		lab_require 10 "$n has no vote without a daemon" lab_votes_not "$n"
	done
	lab_take copy.conf "$name"
	for n in node1 node2; do
		lab_device_start "$n"
	done
	checks=$(grep -c '^ *program: ' "$LAB_DIR/quorum.conf") || true
	for n in node1 node2; do
		lab_demand 40 voted "$n has the vote with $name" lab_votes "$n"
		[[ $(lab_status "$n" | jq .heuristics.checks) == "$checks" ]] ||
			lab_blame reported "$name: $n does not run its $checks checks"
	done
}

scenario()
{
	local file count=0
	make_targets
	for file in "$LAB_TOP"/tests/golden/convert/*.conf; do
		# These are for other nodes: with votes of their own, or more than two.
		[[ $file != *-votes-of-nodes.conf && $file != *-four-nodes-* ]] || continue
		run_with "$file"
		count=$((count + 1))
	done
	lab_say "$count files"
	((count >= 15)) || lab_fail "only $count files"
}
