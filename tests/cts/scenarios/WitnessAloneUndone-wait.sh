# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
# shellcheck source=WitnessAloneUndone.sh
. "$LAB_TOP/tests/cts/scenarios/WitnessAloneUndone.sh"
SCENARIO_TEXT="With wait_for_all, two of three nodes return after qarbctl alone of 0.5.0: after --undo, no node waits for the witness"
SCENARIO_SECONDS=900
LAB_WAIT_FOR_ALL=1
