# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=GatewayCablePulled.sh
. "$LAB_TOP/tests/cts/scenarios/GatewayCablePulled.sh"
SCENARIO_TEXT="No router, and gateway: link:ADDRESS: the serving node's cable is pulled, and the other node wins and serves"
LAB_GATEWAY=link:10.77.0.200

scenario_boot() { :; }
