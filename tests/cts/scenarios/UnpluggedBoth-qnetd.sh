# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=UnpluggedBoth.sh
. "$LAB_TOP/tests/cts/scenarios/UnpluggedBoth.sh"
SCENARIO_TEXT="A qnetd on its own path: twice, the switch of a pair reboots, and only the idle node's port is back before the split. The service stays"
lab_qnetd_pair
LAB_DISK=plain
LAB_QNETD_HOST=10.78.0.99
LAB_QARB=
