# SPDX-License-Identifier: GPL-2.0-or-later
#
# Variables that lead Pacemaker's tools to a shadow CIB or a file do not divert the maintenance mode of a change.
# Needs: own-cluster

# shellcheck source=../lab/dropin.sh
. "${here:?}/lab/dropin.sh"

epoch() { on node1 cibadmin --query | grep -o -m 1 ' epoch="[0-9]*"'; }
copies() { on node1 sh -c 'cat /var/lib/pacemaker/cib/shadow.draft /root/copy.xml | cksum'; }

# changes_with VARIABLE=VALUE ARGUMENT...
changes_with() {
	local live copied
	live=$(epoch) copied=$(copies)
	step "$2 works with $1" told on node1 env "$1" qarbctl "${@:2}" --yes
	step "the live CIB had maintenance mode" test "$live" != "$(epoch)"
	step "the copies are untouched" test "$copied" = "$(copies)"
	step "the change is finished" is_finished
}

make_cluster --enable
step "qarb is installed on the nodes" both install_qarb
step "the witness gets its command" add_witness arbiter
step "an agent of qarb makes a change need maintenance mode" \
	pcs resource create weight ocf:qarb:workload --disabled --force
step "node1 has a shadow CIB" on node1 crm_shadow --batch --force --create draft
step "and a file" pcs cluster cib /root/copy.xml
changes_with CIB_shadow=draft setup witness:$third
step "a second witness gets its command" add_witness arbiter2
changes_with CIB_file=/root/copy.xml arbiter replace witness:$third witness:arbiter2.example.org
undisturbed
