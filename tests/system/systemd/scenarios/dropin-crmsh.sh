# SPDX-License-Identifier: GPL-2.0-or-later
#
# crmsh 5 shows and reports the device, and removes and adds a node: with a qnetd, then with a witness and no qnetd.
# Needs: own-cluster

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

grep -q '^1[3-9]' "${MACHINE_TREE:-}/etc/debian_version" || skip "it needs crmsh 5: use --debian13"

crm() { told on node1 crm "$@"; }
# crm makes keys for hacluster, which cannot write to its home directory. It also gives sh a script for bash, and
# expects a directory and a file of SUSE.
prepare_crmsh() {
	on "$1" sh -e -c 'dpkg --remove pcs
		ln -sf bash /usr/bin/sh
		install -D /etc/default/sbd /usr/share/fillup-templates/sysconfig.sbd
		mkdir -p /etc/corosync/qdevice/net
		usermod --password "*" hacluster
		install -d -m 700 -o hacluster -g haclient /var/lib/pacemaker/.ssh'
}
# crm edits the file of csync2 even where that is not used.
remove_node2() { on node1 touch /etc/csync2.cfg && crm cluster remove -y node2 && on node1 rm /etc/csync2.cfg; }
add_node2() { told on node2 crm cluster join -y -c node1 -i eth0; }
reports() {
	on node1 rm -rf /tmp/report && crm report -d -f "$(date -d '-1 minute' '+%F %T')" /tmp/report >"${lab:?}/said" &&
		! grep Traceback "$lab/said" && on node1 grep -r "$1" /tmp/report/node1 --include 'quorum*'
}

# use_crm TEXT: the report has this text.
use_crm() {
	step "crm shows the device" shows on node1 crm corosync status qdevice
	step "crm makes a report" reports "$1"
	leaves_and_returns remove_node2 add_node2
}

step "the nodes boot" both boot
step "the third machine boots" boot arbiter
step "the nodes sample their quorum" both start_sampler
step "they have crmsh 5, and no pcs" both prepare_crmsh
step "crm makes a cluster" crm cluster init -y -n lab -i eth0 --skip-csync2-sync
step "node2 joins" add_node2
step "both nodes are online" within 120 nodes_are_online
step "it has fencing and a service" within 120 add_resources
step "fencing is enabled" crm configure property stonith-enabled=true
step "crm adds a qdevice" crm cluster init qdevice -y --qnetd-hostname $third
step "corosync-qdevice votes" within 60 both qnetd_votes
step "the service runs" within 120 pacemaker_is_ready
step "qarb is installed on the nodes" both install_qarb
step "the witness is installed on the third machine" install_qarb arbiter
step "the samplers work" both forget_quorum
forget_events

step "qarbd takes over" change setup
use_crm 'The device is qarbd'
move_to_witness
step "the third machine accepts no ssh" sshd arbiter off
use_crm '^Quorate: *Yes'
