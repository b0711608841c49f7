# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=Unplugged.sh
. "$LAB_TOP/tests/cts/scenarios/Unplugged.sh"
SCENARIO_TEXT="A qnetd on its own path, and corosync.conf as crmsh writes it: twice, the serving node's cable is pulled and the other node serves"
lab_qnetd_pair
LAB_DISK=plain
LAB_QNETD_HOST=10.78.0.99
LAB_QARB=
LAB_TOKEN=5000
LAB_QUORUM="    two_node: 0"
LAB_NET_LINES="            port: 5403"
