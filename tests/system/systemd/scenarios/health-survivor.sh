# SPDX-License-Identifier: GPL-2.0-or-later
#
# health names a unit that is missing, masked or invalid on the idle node, from within the limits of the bridge's unit.
# Needs: no-device only-pcs

. "${here:?}/lab/change.sh"

reports() { on node1 qarbctl health | tr '\n' ' ' | grep "UNPROTECTED.*$1"; }
is_healthy() { on node1 qarbctl health --wait=0; }
web_runs() { on node1 crm_resource --locate --resource web | grep node1; }

prepare()
{
	on "$1" sh -e -c 'printf "[Service]\nExecStart=/usr/bin/sleep infinity\n" >/usr/lib/systemd/system/web.service
		systemctl daemon-reload'
}

add_services()
{
	on node1 sh -e -c 'pcs resource create web systemd:web --disabled
		pcs constraint location web prefers node1
		pcs resource enable web'
}

step "the witness gets its command" add_witness arbiter
step "a node gets its command" told on node1 qarbctl setup --yes witness:arbiter.example.org
step "both nodes get a unit" both prepare
step "the cluster gets that unit" add_services
step "node1 runs it" within 60 web_runs
step "the cluster is healthy" within 60 is_healthy

step "the unit is masked" on node2 systemctl mask web
step "health reports that" within 60 reports "web is masked on node2.*systemctl unmask"
step "the unit is unmasked" on node2 systemctl unmask web

step "the unit loses its command" on node2 sh -c 'sed -i /ExecStart/d /usr/lib/systemd/system/web.service && systemctl daemon-reload'
step "health reports that" within 60 reports "web is invalid on node2"
step "the unit is deleted" on node2 sh -c 'rm /usr/lib/systemd/system/web.service && systemctl daemon-reload'
step "health reports that" within 60 reports "web is not installed on node2"
step "the unit is back" prepare node2
step "the cluster is healthy" within 60 is_healthy

step "the service is deleted" on node1 pcs resource delete web
step "so is its unit" both on rm /usr/lib/systemd/system/web.service
steady
