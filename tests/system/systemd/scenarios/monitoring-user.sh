# SPDX-License-Identifier: GPL-2.0-or-later
#
# With the role of check_qarb(8), a member of haclient gets the verdict. It neither changes the CIB nor reads a password.

. "${here:?}/lab/change.sh"

as_nagios() { told on node1 setpriv --reuid nagios --regid nagios --init-groups "$@"; }
reads_password() { as_nagios cibadmin --query --scope resources | grep lab-secret; }
changes_cib() { as_nagios crm_attribute --name cluster-recheck-interval --update "$1"; }
check() { as_nagios /usr/lib/nagios/plugins/check_qarb; }
follow_recipe() {
	sed -n '/^pcs acl /,/^\.Ed/{/^\.Ed/d;s/\\e$/\\/;s/\\(aq/\x27/g;p}' "${lab:?}/trees/qarb/doc/man/check_qarb.8" | on node1 sh -e
}
agrees_with_root() { diff <(on node1 qarbctl health --check) <(as_nagios qarbctl health --check); }

spend_cluster
step "node1 has the plugin" on node1 make -s -C /root/qarb install-plugin prefix=/usr
step "the nodes have its user" both on useradd --system --user-group --groups haclient nagios
step "the fence device has a password" on node1 crm_resource --resource fence --set-parameter password --parameter-value lab-secret
step "so has the service" on node1 crm_resource --resource app --set-parameter db_passwd --parameter-value lab-secret
step "without a role, the user reads them" reads_password
step "it also changes the CIB" changes_cib 10min

step "it gets the role" follow_recipe
step "it no longer reads a password" not reads_password
step "it no longer changes the CIB" not changes_cib 11min
step "it cannot give qarbd an order" exits 5 as_nagios qarbctl evict node2
step "the plugin says OK" within 90 check
step "root gets the same answer" within 30 agrees_with_root
step "the idle node goes into standby" on node1 crm_attribute --node "$(idle)" --name standby --update on
step "the plugin reports that" within 60 eval 'check | grep standby'
step "root gets the same answer" within 30 agrees_with_root
