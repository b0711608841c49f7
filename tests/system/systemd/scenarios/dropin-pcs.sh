# SPDX-License-Identifier: GPL-2.0-or-later
#
# On a pair that pcs made with a qnetd, setup and remove change no file, cost no quorum, and restart nothing.
# Needs: own-cluster

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

in_and_out() {
	step "setup names the winner of a split" eval "change setup | grep 'a split is won by .* the side with the services'"
	step "qarbd votes on both nodes" within 5 both qarbd_votes
	step "no file has changed, and nothing was restarted" is_untouched
	step "pcs shows the device" shows pcs quorum device status --full
	step "qarbd starts with corosync, and its bridge runs" both starts_at_boot
	"$@"
	step "remove goes back" change remove
	step "corosync-qdevice votes on both nodes" both stock_votes
	step "health names it" eval "on node1 qarbctl health | grep 'quorum device is corosync-qdevice'"
	step "both nodes are as they were before the setup" within 15 as_before_setup
	step "no file has changed, and nothing was restarted" is_untouched
	steady
}

with_settings() {
	step "set adds a section" change set workload=off
	step "both nodes keep the vote" throughout 3 both qarbd_votes
	step "arbiter names the way to a witness" eval "change arbiter add witness:$third | grep \"'qarbctl setup ARBITER'\""
}

make_pcs_pair
step "qarb is installed on the nodes" both install_qarb
remember_before_setup
step "the files are recorded" remember_untouched
in_and_out true
in_and_out with_settings
