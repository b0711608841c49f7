# SPDX-License-Identifier: GPL-2.0-or-later
#
# The worker for a qnetd with TLS is not root, and takes new certificates. Its user may be missing.
# Needs: own-cluster packages

# shellcheck source=../lab/confined.sh
. "${here:?}/lab/confined.sh"

new_certificates() {
	on arbiter sh -c 'systemctl stop corosync-qnetd && rm -rf /etc/corosync/qnetd/nssdb' &&
		both on rm -rf /etc/corosync/qdevice/net/nssdb &&
		on node1 corosync-qdevice-net-certutil -Q -n lab arbiter.example.org node1 node2 &&
		both on chmod -R go= /etc/corosync/qdevice/net/nssdb &&
		on arbiter sh -c 'chown -R coroqnetd /etc/corosync/qnetd && systemctl start corosync-qnetd'
}
both_have_logged_in() { [ "$(on arbiter corosync-qnetd-tool -lv | grep -c 'client certificate verified')" = 2 ]; }

make_nodes 2 'device {\nvotes: 1\nmodel: net\nnet {\ntls: required\nhost: arbiter.example.org\nalgorithm: ffsplit\n}\n}\n'
step "the qnetd and the nodes get certificates" new_certificates
step "corosync-qdevice starts" both on systemctl enable --now corosync-qdevice
step "it votes" within 90 both qnetd_votes
step "qarbd takes over" change setup
watch_quorum node1 node2
is_confined node1 qarbd
is_confined node2 qarbd

pids=$(worker_pids)
step "the authority and all certificates are replaced" new_certificates
step "both nodes log in with them" within 90 both_have_logged_in
step "they have the vote" within 90 both votes
step "no worker was restarted" test "$pids" = "$(worker_pids)"
replaces_stopped_worker

step "node2 loses the user" on node2 sh -c 'systemctl stop qarbd && userdel qarbd && systemctl start qarbd'
step "both nodes have the vote" within 90 both votes
step "that worker is root" workers_are node2 root
step "the log has the remedy" logged node2 qarbd "'systemd-sysusers qarb.conf'"
step "it is carried out" on node2 sh -c 'systemd-sysusers qarb.conf && systemctl restart qarbd'
step "both nodes have the vote" within 90 both votes
step "that worker has left root" workers_are node2 qarbd
no_loss node1 node2
survives_node2
