# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034

# shellcheck source=../lab/services-round.sh
. "$LAB_TOP/tests/cts/lab/services-round.sh"

SCENARIO_TEXT="A pair with many services is HEALTHY each time. The timeline has the CPU time of health, status and Pacemaker's tools"
SCENARIO_SECONDS=900
LAB_DEVICE=qarb
LAB_BRIDGE=yes
LAB_RESOURCES=300 # with the two fence devices

cost_of()
{
	measure_command "$@"
	echo "  ${1##*/} ${*:2}: $(<"$LAB_DIR/ms") ms" >>"$LAB_DIR/timeline"
}

scenario()
{
	LAB_SERVICES=$((LAB_RESOURCES - 2))
	scene_bridges
	add_services
	cost_of crm_mon -1
	cost_of crm_simulate --live-check --simulate --quiet
	cost_of "$LAB_QARBCTL" health --check
	cost_of "$LAB_QARBCTL" status
}
