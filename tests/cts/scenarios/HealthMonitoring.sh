# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="Monitoring needs only a read-only role; while the CIB is unchanged, qarbctl monitor and the agent's status run no scheduler again; and a cluster without fencing can accept that"
LAB_DEVICE=qarb
LAB_BRIDGE=yes

# Only commands with /run/counted in their PATH are counted.
count_tools()
{
	# shellcheck disable=SC2016
	lab_in node1 sh -e -c 'mkdir -m 755 /run/counted
		for tool in crm_simulate crm_mon; do
			printf "#!/bin/sh\necho $tool >>/run/counted/log\nexec /usr/sbin/$tool \"\$@\"\n" >/run/counted/$tool
		done
		cp "$1" "${1%/*}/qarb-crm" /run/counted
		chmod 755 /run/counted/*' sh "$LAB_QARBCTL"
}

as_monitor=(setpriv --reuid nobody --regid nogroup --groups haclient)

give_read_only_role()
{
	lab_configure_live node1 "<acls><acl_role id='monitoring'><acl_permission id='read' kind='read' xpath='/cib'/>
		<acl_permission id='hide' kind='deny' xpath='//nvpair[@name=\"password\"]'/></acl_role>
		<acl_target id='nobody'><role id='monitoring'/></acl_target></acls>"
	lab_in node1 crm_attribute --name enable-acl --update true
	! lab_in node1 "${as_monitor[@]}" crm_attribute --name stamp --update 1 2>/dev/null || lab_fail "the role may write"
}

# Each examination runs crm_mon, and then any simulations.
examines_without_scheduler() { [[ $(lab_in node1 cat /run/counted/log 2>&1 | tr '\n' ' ') == *'crm_simulate crm_mon crm_mon '* ]]; }

plugin() { lab_in node1 env "PATH=${LAB_QARBCTL%/*}:$PATH" sh "$LAB_TOP/monitoring/check_qarb" "${@:2}" | tr '\n' ' ' || :; }
plugin_says() { [[ $(plugin "$@") =~ $1 ]]; }

scenario()
{
	scene_bridges
	scene_both_vote
	count_tools
	give_read_only_role
	lab_answers node1 0 ': HEALTHY.*survives one of: +the loss of node1 or node2' "${as_monitor[@]}" /run/counted/qarbctl health --wait=60
	lab_answers node1 0 qarb_vote env "PATH=/run/counted:$PATH" "$LAB_QARBCTL" status --quick --output-as=env
	lab_in node1 test ! -e /run/counted/log || lab_blame reported "the agent's status has asked Pacemaker"
	# monitor needs a terminal, and the /dev of a node has none.
	lab_in node1 sh -e -c 'mkdir -p /dev/pts; mount -t devpts -o newinstance devpts /dev/pts; ln -s pts/ptmx /dev/ptmx'
	lab_bg node1 monitor.out env "PATH=/run/counted:$PATH" script --quiet --command "$LAB_QARBCTL monitor" /dev/null
	lab_demand 90 reported "monitor keeps the scheduler's answers" examines_without_scheduler
	lab_signal node1 TERM script

	lab_in node1 crm_attribute --name stonith-enabled --update false
	lab_demand 30 reported "the plugin alerts" plugin_says '^QARB CRITICAL - UNPROTECTED: fencing is disabled'
	lab_demand 30 reported "the plugin accepts" plugin_says '^QARB OK .* accepted: fencing is disabled' --accept=no-fencing
	lab_demand 5 reported "a wrong code is refused" plugin_says "^QARB UNKNOWN .* the code 'no-fence'" --accept=no-fence
	lab_answers node1 2 'a lost quorum cannot be accepted' "$LAB_QARBCTL" set accept=no-fencing,too-few-votes
	lab_in node1 crm_resource --ban --resource service --node node2 >/dev/null
	lab_demand 30 reported "a new problem alerts" plugin_says '^QARB CRITICAL - UNPROTECTED: a move or ban' --accept=no-fencing
	lab_answers node1 12 'problem: a move or ban' "${as_monitor[@]}" /run/counted/qarbctl health --check \
		--accept=no-fencing,fence-device-failed
}
