# SPDX-License-Identifier: GPL-2.0-or-later
#
# With lms and wait_for_all, neither setup nor the package takes over, so the last node outlasts its qnetd.
# Needs: no-device only-pcs

# shellcheck source=../lab/edits.sh
. "${here:?}/lab/edits.sh"

restart_cluster() {
	step "the cluster stops" both on systemctl stop pacemaker corosync-qdevice corosync
	step "the cluster starts" both on systemctl start corosync corosync-qdevice pacemaker
	step "the service runs" within 120 pacemaker_is_ready
	step "corosync-qdevice votes" within 60 both qnetd_votes
}

# The files of the package qarb-qdevice, and the mark of its preinst.
unpack() {
	on "$1" sh -e -c 'install -D -m 644 /usr/share/qarb/corosync-qdevice.conf /usr/lib/systemd/system/corosync-qdevice.service.d/qarbd.conf
		install -D /dev/null /var/lib/qarb/on-trial
		systemctl daemon-reload'
}

# The command of its postinst.
package_declines() { ! on "$1" qarbctl standin update >"${lab:?}/printed" && grep 'does NOT take over.*wait_for_all' "$lab/printed"; }

spend_cluster
step "the cluster has corosync-qdevice" add_qdevice
step "its file has lms and wait_for_all" both on sed -i -e 's/algorithm: .*/algorithm: lms/' -e '/^\s*votes: 1/d' \
	-e 's/provider: .*/&\n    wait_for_all: 1/' "${conf:?}"
restart_cluster
step "setup names the ways out" refuses 'wait_for_all = 1.*witness.*delete' setup

step "node1 gets the package" unpack node1
step "that declines" package_declines node1
step "the device of node2 is stopped" on node2 systemctl stop corosync-qdevice
step "node2 gets the package" unpack node2
step "its device starts" on node2 systemctl start corosync-qdevice
step "corosync-qdevice votes on both nodes" within 60 both qnetd_votes
step "the log names the cause" logged node2 corosync-qdevice wait_for_all

step "the key is deleted" both on sed -i /wait_for_all/d "$conf"
step "corosync reloads" on node1 corosync-cfgtool -R
step "setup refuses while corosync keeps it" refuses 'keeps wait_for_all' setup
restart_cluster
step "now setup takes over" change setup
step "both nodes have the vote" within 60 both votes
