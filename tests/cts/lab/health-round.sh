# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# One round of bench-health, run as a scenario: `qarbctl health` is timed in a healthy cluster.
SCENARIO_TEXT="one round of the benchmark of health"
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_SERVICES=1
LAB_CALLS=5

add_services()
{
	local i xml=''
	for ((i = 1; i < LAB_SERVICES; i++)); do
		xml+="<primitive id='s$i' class='ocf' provider='pacemaker' type='Dummy'>
			<operations><op id='s$i-monitor' name='monitor' interval='10min'/></operations></primitive>"
	done
	[[ -z $xml ]] || lab_configure_live node1 "<resources>$xml</resources>"
	lab_in node1 crm_resource --wait --timeout 400s || lab_fail "the services do not start"
}

scenario()
{
	local i began
	add_services
	lab_answers node1 0 ': HEALTHY' "$LAB_QARBCTL" health --wait=120
	for ((i = 0; i < LAB_CALLS; i++)); do
		sleep 1
		began=$(lab_now_ns)
		lab_answers node1 0 ': HEALTHY' "$LAB_QARBCTL" health
		echo $((($(lab_now_ns) - began) / 1000000)) >>"$LAB_DIR/health-ms"
	done
}
