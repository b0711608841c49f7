# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A node that has left a loop of rings does not start corosync at boot; health advises the repair first, and a start by hand works"
SCENARIO_ALONE=yes
LAB_DEVICE=qarb
LAB_NODES=3
LAB_BRIDGE=yes
LAB_REBOOTS=yes
LAB_SLOW_NODE=node3
LAB_SERVICE_NODE=node3

# Run the command of the drop-in for corosync.service, with systemd in that state: may_start NODE STATE
may_start()
{
	local command
	command=$(sed -n "/^ExecStartPre=/,/'\$/{s/^ExecStartPre=//;p}" "$LAB_TOP/systemd/corosync.service.d/qarbd.conf")
	printf '#!/bin/sh\necho %s\n' "$2" | install -D /dev/stdin "$LAB_DIR/mock/systemctl"
	lab_in "$1" env PATH=/run/lab/mock:/usr/bin:/bin sh -c "$command" >>"$LAB_DIR/log/typed"
}

advises_the_repair() { [[ $(lab_in "$1" "$LAB_QARBCTL" health 2>&1 | tr -s ' \n' ' ') == *"first repair any fault of the cluster network"* ]]; }

scenario()
{
	local n
	scene_bridges
	lab_expect fenced node1
	scene_loop_without_node1
	lab_demand 90 fenced "node1 leaves" lab_ended_by_itself node1
	lab_cable_slow 0 0
	lab_demand 40 fenced "node1 is fenced" lab_was_fenced node1
	lab_require 30 "node1 has power again" lab_has_power node1
	! may_start node1 starting || lab_blame fenced "node1 starts corosync at boot"
	! may_start node1 starting || lab_blame fenced "node1 starts corosync at its second boot"
	for n in $(lab_node_names); do
		lab_demand 20 reported "health on $n advises the repair" advises_the_repair "$n"
	done
	lab_heal
	may_start node1 degraded || lab_blame fenced "node1 refuses a start by hand"
	lab_cluster_start node1
	scene_heal
	may_start node1 starting || lab_blame fenced "node1 would stay out at its next boot"
}
