# SPDX-License-Identifier: GPL-2.0-or-later
#
# The cluster gets another name, and then its old name again, as qarbctl-setup(8) says.

for cluster in renamed lab; do
	step "the cluster stops" pcs cluster stop --all
	step "its name becomes $cluster" both on sed -i "s/cluster_name: .*/cluster_name: $cluster/" "${conf:?}"
	step "the witness gets a disk" on node1 qarbctl disk init --force --label w1 witness:arbiter.example.org
	step "the cluster starts" pcs cluster start --all
	step "both nodes have the vote, and the service runs" healthy
	step "qarbd knows the name" both status_has "of cluster $cluster\$"
	step "nobody was fenced" not eval 'new_events | grep -v " app "'
	forget_events
done
