# SPDX-License-Identifier: GPL-2.0-or-later
#
# health shows what runs where, a pause of the other node, a failed probe, and how to repeat a fencing that was given up.
# Needs: own-cluster

. "${here:?}/lab/nodes.sh"

agent=/usr/lib/ocf/resource.d/lab/app

reports() { told on "$1" qarbctl health | tr -s ' \n' ' ' | grep -E "$2"; }
has_given_up() { logged "$1" pacemaker 'Too many failures'; }

# follow_advice NODE PATTERN: run the first command of the line do: that matches.
follow_advice() {
	local command
	command=$(on "$1" qarbctl health | grep -m 1 '^do:' | grep -o "'$2[^']*'" | sed -n "1s/'//gp")
	[ -n "$command" ] && on "$1" sh -c "$command"
}

make_qdevice_nodes 2 ffsplit
step "the first election will be short" both shorten_first_election
step "Pacemaker starts" both on systemctl start pacemaker
step "both nodes have joined" within 120 nodes_are_online
step "the cluster gets fencing and a service" within 120 add_resources
step "the service runs" within 120 pacemaker_is_ready
step "qarb becomes the quorum device" change setup
busy=$(serving) spare=$(idle)
step "the table has the service" within 60 reports "$spare" "HEALTHY.* RUNS .*$busy yes yes ok app"
step "so has JSON" on "$spare" sh -c "qarbctl health -o json | tr -d ' \n' | grep -F '{\"name\":\"app\",\"node\":\"$busy\",\"state\":\"started\"}'"

# The token is 5000, so the node stays a member.
step "corosync on $spare is paused" on "$spare" sh -c 'pkill -STOP -x corosync; sleep 4.2; pkill -CONT -x corosync'
step "health on $busy reports that" within 60 reports "$busy" "HEALTHY advice: corosync on $spare was paused for [4-6]"
step "its command forgets the pause" follow_advice "$spare" corosync-cmapctl
step "the advice ends" within 30 not reports "$busy" "was paused"

step "the agent on $spare rejects its parameters" on "$spare" sed -i.good 's/^monitor) /&exit 2; /' $agent
step "it is probed" on "$spare" crm_resource --refresh --resource app --node "$spare"
step "health names the probe" within 60 reports "$busy" "the probe of app has failed on $spare \(invalid parameter\)"
step "the agent is repaired" on "$spare" mv $agent.good $agent
step "the advice is followed" follow_advice "$busy" crm_resource
step "the cluster is healthy" on "$busy" qarbctl health --wait=60

step "Pacemaker will give up after two attempts" on node1 crm_attribute --name stonith-max-attempts --update 2
step "the fence device breaks" on "$spare" sed -i.good 's/^off | reboot)/& exit 1;/' /usr/sbin/fence_lab
step "$busy loses power" power_off "$busy"
step "Pacemaker gives up" within 150 has_given_up "$spare"
step "the fence device is repaired" on "$spare" mv /usr/sbin/fence_lab.good /usr/sbin/fence_lab
step "the service is still down" not serves "$spare"
step "health names the failed fencing" within 30 reports "$spare" "problem: Pacemaker cannot fence $busy"
step "its advice is followed" follow_advice "$spare" 'stonith_admin --reboot'
step "the service returns" within 60 serves "$spare"
