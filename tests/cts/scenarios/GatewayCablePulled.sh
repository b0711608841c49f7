# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
SCENARIO_TEXT="gateway: auto, and a witness on its own path: the serving node's cable is pulled, and the other node wins and serves, against weight and tie_breaker"
LAB_DEVICE=qarb
LAB_DISK=witness
LAB_WITNESS_HOSTS=10.78.0.98
LAB_BRIDGE=yes
LAB_TIE=lowest
LAB_GATEWAY=auto

scenario_prepare() { LAB_QARB="workload: auto${LAB_GATEWAY:+$'\n'gateway: $LAB_GATEWAY}"; }

scenario_boot()
{
	local n
	lab_power_on qnetd
	for n in node1 node2; do
		# With a default route, each query to the machine's name server would have to time out.
		lab_in "$n" sh -c 'rm -f /etc/resolv.conf && echo nameserver 127.0.0.1 >/etc/resolv.conf'
		lab_in "$n" ip route add default via "$(lab_addr qnetd)"
	done
}

scenario()
{
	scene_both_vote
	scene_bridges
	lab_require 20 "node1's slot counts the service" lab_slot_weighs node2 node1 1
	lab_expect steady node2
	lab_expect fenced node1
	lab_expect service "stop:node1?" start:node2
	lab_stamp lab fault cut node1 cable
	lab_switch ip link set p1 down
	lab_demand 30 fenced "node1, which no client can reach, is fenced" lab_was_fenced node1
	lab_demand 30 service "node2 serves" lab_service_runs node2
	echo "  the service was where it can be reached after $(scene_served_after node2) ms" >"$LAB_DIR/timeline"
	lab_expect voting node2
}
