# SPDX-License-Identifier: GPL-2.0-or-later
#
# A qarbd that stops with corosync returns with it, and keeps its settings if the file has a typo.

cycle() { on node2 sh -c 'systemctl stop corosync && systemctl start corosync'; }

serve_on node1
step "node2 stops Pacemaker" on node2 systemctl stop pacemaker
step "corosync stops and starts" cycle
step "qarbd is back" within 30 votes node2

step "the file gets a typo" on node2 sed -i 's/^\s*qarb {/&\ndead_msec: 1/' "${conf:?}"
step "corosync restarts" on node2 systemctl restart corosync
step "qarbd votes with its old settings" within 30 votes node2
step "corosync stops and starts" cycle
step "qarbd still does" within 30 votes node2
step "only qarbd restarts" on node2 systemctl restart qarbd
step "it still does" within 30 votes node2
step "it reports the typo" logged node2 qarbd 'the old one stays in force'

step "qarbd is stopped" on node2 systemctl stop qarbd
step "it is started" on node2 systemctl start qarbd
step "that stop has ended the old settings" within 10 logged node2 qarbd 'waits for a correct one'
step "the typo is corrected" restore_conf node2
step "Pacemaker starts" on node2 systemctl start pacemaker
step "node1 has never lost quorum" kept_quorum node1
