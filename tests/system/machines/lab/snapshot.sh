# SPDX-License-Identifier: GPL-2.0-or-later
#
# The first snapshot, which is kept: two nodes with Pacemaker, a fence device and a service, and an idle third machine.

: "${lab:?}" "${image:?}"

first_boot() {
	qemu-img create -q -f qcow2 -F raw -b "$image/root" "$lab/$1.root" && qemu-img create -q -f qcow2 "$lab/$1.data" 64M &&
		power_on "$1"
}

step "the nodes boot" both first_boot
step "the cluster starts" both on systemctl enable --now sampler corosync pacemaker
step "the third machine boots" first_boot arbiter
step "both nodes have joined" within 200 nodes_are_online
step "it has fencing and a service" add_resources
step "the service runs" within 200 pacemaker_is_ready
step "crm has run once, so that Python has its cache" on node1 crm configure show
step "the guests are saved" save_all "$image/snapshot"
