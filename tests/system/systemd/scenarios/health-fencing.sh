# SPDX-License-Identifier: GPL-2.0-or-later
#
# health follows a fence device that breaks and is repaired, a fencing that is confirmed by hand, and a node that is fenced after it has left.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

reports() { on node1 qarbctl health | tr -s ' \n' ' ' | grep -E "$1"; }
is_healthy() { on node1 qarbctl health --wait=60; }
# The agent fails while /lab/broken exists.
# shellcheck disable=SC2016 # for the agent
may_break() { on "$1" sed -i 's,^case .action in,[ ! -e /lab/broken ] || [ "$action" = metadata ] || exit 1\n&,' /usr/sbin/fence_lab; }
add_monitor() {
	on node1 cibadmin --modify --allow-create --scope resources --xml-text '<primitive id="fence"><operations>
		<op id="fence-monitor" name="monitor" interval="2s" on-fail="stop"/></operations></primitive>'
}

spend_cluster
step "the witness gets its command" add_witness arbiter
step "qarb is set up" change setup witness:arbiter.example.org
step "the fence device can break" both may_break

step "node2 stops its cluster" on node2 systemctl stop pacemaker corosync
step "health advises to start it" within 30 reports "node2 has left the cluster.*systemctl start pacemaker"
step "node2 is switched off" on node1 stonith_admin --fence node2
step "health advises to boot it" within 10 reports "node2 was fenced, and is not back do: if node2 is off, boot it"
step "it boots" power_on node2
step "the cluster is healthy" is_healthy

step "Pacemaker will give up after two attempts" on node1 crm_attribute --name stonith-max-attempts --update 2
step "the device runs on node1" on node1 crm_resource --resource fence --ban --node node2
step "the cluster is at rest" pacemaker_is_ready
step "it may run anywhere" on node1 crm_resource --resource fence --clear
step "it breaks" touch "${shared:?}/broken"
step "node2 loses power" power_off node2
step "Pacemaker gives up" within 150 logged node1 pacemaker 'Too many failures'
step "the fencing is confirmed by hand" on node1 stonith_admin --confirm node2
step "node2 boots" power_on node2
step "health promises no failover" \
	within 90 reports "problem: the last fencing of node2 has failed.*not checked: the loss of node1"
step "the history is cleaned" on node1 stonith_admin --cleanup --history node2

step "the device is restarted" on node1 sh -c 'crm_resource --resource fence --restart --timeout 10; pcs stonith enable fence'
step "health names its failure" within 60 reports "fence has failed to start: node2 has no working fence device"
step "it is repaired" rm "$shared/broken"
step "it fences node2" on node1 stonith_admin --reboot node2
step "node2 is back" healthy
step "the cluster is healthy" is_healthy

step "a node that no longer exists returns to the CIB" on node1 cibadmin --create --scope nodes --xml-text '<node id="3" uname="node3"/>'
step "health names it" within 30 reports "UNPROTECTED[^:]* problem: Pacemaker starts no service until it has fenced node3"
step "it may still run services" eval 'on node1 qarb-crm forget 3 2>&1 | grep "has not fenced node3"'
step "the advice is followed" on node1 sh -c 'stonith_admin --confirm node3 && sleep 3 && qarb-crm forget node3'
step "the cluster is healthy" is_healthy

step "old failures are forgotten" on node1 crm_resource --cleanup
step "the device gets a monitor that stops it" add_monitor
step "the cluster is at rest" pacemaker_is_ready
step "it breaks" touch "$shared/broken"
step "health names its failure" within 60 reports "UNPROTECTED.*fence has failed its monitor"
step "it promises no failover" not reports "survives one of: the loss of node"
