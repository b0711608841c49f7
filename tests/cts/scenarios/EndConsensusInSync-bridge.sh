# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
# shellcheck source=EndConsensusInSync.sh
. "$LAB_TOP/tests/cts/scenarios/EndConsensusInSync.sh"
SCENARIO_TEXT="A node dies during a synchronisation, while the fence bridge waits for Pacemaker to join: corosync does not spin"
SCENARIO_ALONE=yes
LAB_BRIDGE=yes
