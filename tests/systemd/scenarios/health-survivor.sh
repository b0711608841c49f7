# SPDX-License-Identifier: GPL-2.0-or-later
#
# health names what a unit or an address lacks on the idle node, from within the limits of the bridge's unit.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

reports() { on node1 qarbctl health | tr '\n' ' ' | grep "UNPROTECTED.*$1"; }
is_healthy() { on node1 qarbctl health --wait=0; }
web_runs() { on node1 crm_resource --locate --resource web | grep node1; }

prepare()
{
	on "$1" sh -e -c 'ip link add svc0 up type veth peer name svc1
		cp /usr/bin/sleep /usr/bin/webd
		printf "[Service]\nExecStart=/usr/bin/webd infinity\n" >/usr/lib/systemd/system/web.service
		systemctl daemon-reload'
}

add_services()
{
	on node1 sh -e -c 'pcs resource create vip ocf:heartbeat:IPaddr2 ip=192.0.2.9 cidr_netmask=24 nic=svc0 --group site --disabled
		pcs resource create web systemd:web --group site
		pcs constraint location site prefers node1
		pcs resource enable vip'
}

step "the witness gets its command" add_witness arbiter
step "a node gets its command" told on node1 qarbctl setup --yes witness:arbiter.example.org
step "both nodes get an interface and a unit" both prepare
step "the cluster gets an address and that unit" add_services
step "node1 runs them" within 60 web_runs
step "the cluster is healthy" within 60 is_healthy

step "node2 loses the program" on node2 mv /usr/bin/webd /usr/bin/webd.old
step "health reports that" within 60 reports "on node2, web lacks the program /usr/bin/webd"
step "node1 loses it too" on node1 mv /usr/bin/webd /usr/bin/webd.old
step "what both nodes miss proves nothing" within 60 is_healthy
step "the program is back" both on mv /usr/bin/webd.old /usr/bin/webd

step "the unit is masked" on node2 systemctl mask web
step "health reports that" within 60 reports "web is masked on node2.*systemctl unmask"
step "the unit is unmasked" on node2 systemctl unmask web

step "the interface is renamed" on node2 sh -c 'ip link set svc0 down && ip link set svc0 name ens9'
step "health reports that" within 60 reports "on node2, vip lacks a network"
step "it gets its name back" on node2 ip link set ens9 name svc0 up
step "the cluster is healthy" within 60 is_healthy

step "the services are deleted" on node1 pcs resource delete site
step "so are their parts" both on sh -c 'ip link del svc0 && rm /usr/bin/webd /usr/lib/systemd/system/web.service'
steady
