# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2153
# shellcheck source=Unplugged.sh
. "$LAB_TOP/tests/cts/scenarios/Unplugged.sh"
SCENARIO_TEXT="A qnetd with lms, and no votes for the device, as pcs writes it: twice, the serving node's cable is pulled and the other node serves"
lab_qnetd_pair
LAB_NET_ALGORITHM=lms
LAB_DISK=plain
LAB_QNETD_HOST=10.78.0.99
LAB_QARB=
